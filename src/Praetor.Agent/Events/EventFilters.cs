using Praetor.Agent.Local;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Events;

namespace Praetor.Agent.Events;

/// <summary>
/// The filters of an event: regular expressions for the names of nodes, services and tags. They may match any part of a
/// name, as in Consul.
/// </summary>
internal static class EventFilters
{
    /// <summary>
    /// The longest accepted expression, more than a usual event can carry. Parsing a very long expression of another
    /// agent would delay all later events.
    /// </summary>
    private const int LengthMax = 1024;

    /// <summary>
    /// The budget for matching all service names and tags on this agent, which clients choose. It allows a tenth of a
    /// second, or a megabyte of text.
    /// </summary>
    private const int StepsMax = 5_000_000;

    /// <summary>Consul's error text for filters that are not valid; null if they are.</summary>
    public static string? Validate(UserEvent it)
    {
        if (it.TagFilter.Length > 0 && it.ServiceFilter.Length == 0)
        {
            return "Cannot provide tag filter without service filter";
        }

        if (!GoPattern.TryRead(it.NodeFilter, out _, out var error))
        {
            return $"Invalid node filter: {error}";
        }

        if (!GoPattern.TryRead(it.ServiceFilter, out _, out error))
        {
            return $"Invalid service filter: {error}";
        }

        if (!GoPattern.TryRead(it.TagFilter, out _, out error))
        {
            return $"Invalid tag filter: {error}";
        }

        return null;
    }

    /// <summary>Whether the filters match an agent. Invalid or too expensive filters never match.</summary>
    public static bool Fit(UserEvent it, string nodeName, LocalView local) =>
        it.NodeFilter.Length + it.ServiceFilter.Length + it.TagFilter.Length <= LengthMax
        && Fits(it.NodeFilter, nodeName)
        && (it.ServiceFilter.Length == 0 || HasService(it, local, new StepBudget(StepsMax, CancellationToken.None)));

    private static bool HasService(UserEvent it, LocalView local, StepBudget budget) =>
        GoPattern.TryRead(it.ServiceFilter, out var service, out _)
        && GoPattern.TryRead(it.TagFilter, out var tag, out _)
        && local
            .LiveServices.Select(static entry => entry.Service)
            .Any(instance =>
                service.IsMatch(instance.Service, budget)
                && (it.TagFilter.Length == 0 || (instance.Tags ?? []).Any(text => tag.IsMatch(text, budget)))
            );

    private static bool Fits(string filter, string text) =>
        filter.Length == 0 || (GoPattern.TryRead(filter, out var pattern, out _) && pattern.IsMatch(text));
}
