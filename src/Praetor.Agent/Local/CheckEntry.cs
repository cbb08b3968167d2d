using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;

namespace Praetor.Agent.Local;

/// <summary>A check of this agent, and whether the catalog has it.</summary>
public sealed record CheckEntry
{
    /// <summary>The check with its latest result.</summary>
    public required HealthCheck Check { get; init; }

    /// <summary>The check's definition; null for maintenance checks and checks that only the catalog has.</summary>
    public CheckType? Type { get; init; }

    /// <summary>Whether the check mirrors the health of a service or node.</summary>
    public bool IsAlias => Type is { } type && CheckKinds.Get(type) == CheckKind.Alias;

    /// <summary>The token it was registered with; empty for the agent's own.</summary>
    public string Token { get; init; } = "";

    public EntrySource Source { get; init; } = EntrySource.Api;

    /// <summary>
    /// The number of the registration, from 1. A probe's result counts only for the registration that it was started
    /// for.
    /// </summary>
    public long Registration { get; init; }

    /// <summary>
    /// When a result made the check critical, as time since the agent's start. Null if the latest result is not
    /// critical, or there has been no result since the registration. <c>deregister_critical_service_after</c> counts
    /// from this time.
    /// </summary>
    public TimeSpan? CriticalSince { get; init; }

    /// <summary>
    /// When a changed output is written to the catalog, as time since the agent's start; null if it has not changed.
    /// </summary>
    public TimeSpan? OutputDue { get; init; }

    /// <summary>Whether the check has had a result since the agent's start, or since its definition changed.</summary>
    public bool HasResult { get; init; }

    /// <summary>False while the entry must be written to the catalog.</summary>
    public bool IsInSync { get; init; }

    /// <summary>
    /// The error with which the catalog has rejected the last write; empty if there is none. A rejected entry counts as
    /// in sync until the next anti-entropy sync, so that it is not sent again at once.
    /// </summary>
    public string Rejection { get; init; } = "";

    /// <summary>Whether it was deregistered, and has to be removed from the catalog.</summary>
    public bool IsDeleted { get; init; }
}
