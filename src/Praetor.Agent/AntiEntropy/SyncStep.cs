using Praetor.Agent.Local;
using Praetor.Model.Catalog;

namespace Praetor.Agent.AntiEntropy;

/// <summary>One request to the catalog.</summary>
internal abstract record SyncStep
{
    private SyncStep() { }

    /// <summary>Registers the node, and with it a service, checks, or both.</summary>
    /// <param name="Service">The service entry to mark as in sync.</param>
    /// <param name="Checks">The check entries to mark as in sync.</param>
    public sealed record Register(RegisterRequest Request, ServiceEntry? Service, IReadOnlyList<CheckEntry> Checks)
        : SyncStep;

    /// <summary>
    /// Removes a service. A denied request is retried with <paramref name="FallbackToken"/> if that token differs.
    /// </summary>
    public sealed record RemoveService(DeregisterRequest Request, ServiceEntry Service, string FallbackToken)
        : SyncStep;

    /// <summary>Removes a check, with the same fallback as for a service.</summary>
    public sealed record RemoveCheck(DeregisterRequest Request, CheckEntry Check, string FallbackToken) : SyncStep;

    /// <summary>
    /// Removes a service that stays registered at the agent, because ACLs denied the update of its critical check.
    /// </summary>
    public sealed record Withdraw(DeregisterRequest Request, HealthCheck Cause) : SyncStep;
}
