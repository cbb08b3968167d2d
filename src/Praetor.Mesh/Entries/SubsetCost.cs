using Praetor.Foundation.Filters;
using Praetor.Foundation.Limits;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Computes the cost of a resolver's subsets for <see cref="EntryLimits"/>. Each subset is a cluster in every mesh
/// gateway, and its filter runs again after every change of the instances.
/// </summary>
internal static class SubsetCost
{
    // Sixteen costly filters take about ten seconds at worst.
    private const int OfCostlyFilter = 8;

    public static string TooHigh =>
        $"The resolver would have more than {SizeLimits.ConfigEntries.Subsets} subsets, which needs mesh:write. One whose filter is long or has \"matches\" counts as {OfCostlyFilter}";

    public static long Estimate(ConfigEntry entry)
    {
        if (entry.Kind != ConfigEntryKinds.ServiceResolver || entry.As<ServiceResolver>().Subsets is not { } subsets)
        {
            return 0;
        }

        long cost = 0;
        foreach (var (_, subset) in subsets)
        {
            cost += Estimate(subset.Filter);
        }

        return cost;
    }

    // Estimates the cost from the text alone. Compiling thousands of expressions would delay all other config entry
    // writes.
    private static int Estimate(string filter) =>
        filter.Length > RecordFilter.SmallMax || filter.Contains("matches", StringComparison.Ordinal)
            ? OfCostlyFilter
            : 1;
}
