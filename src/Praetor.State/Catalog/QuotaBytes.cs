using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.State.Catalog;

/// <summary>What records count for the quota of their service or node. The status of a check does not count.</summary>
public static class QuotaBytes
{
    // Twice what an agent sends by default.
    private const int OutputLengthFree = 8 * 1024;

    /// <summary>A check of a node counts with room for its output, since each instance repeats it. That of a service counts with its output's length.</summary>
    public static long Of(HealthCheck check)
    {
        var output = check.Output.Length > OutputLengthFree ? 0 : HeapSize.OfText(check.Output);
        var room = check.ServiceID.Length == 0 ? OutputLengthFree : output / sizeof(char);
        return check.HeapBytes() - HeapSize.OfText(check.Status) - output + room;
    }

    /// <summary>Without its node and that node's checks.</summary>
    internal static long Of(CheckServiceNode instance)
    {
        var bytes = instance.Service?.HeapBytes() ?? 0;
        foreach (var check in (instance.Checks as JoinedChecks)?.Own ?? instance.Checks ?? [])
        {
            bytes += check.ServiceID.Length > 0 ? Of(check) : 0;
        }

        return bytes;
    }
}
