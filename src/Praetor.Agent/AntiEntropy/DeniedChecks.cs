using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Decides what the agent does with its own token after ACLs have denied the update of a critical check, for example
/// because the check's token was deleted. The catalog would otherwise keep a dead instance healthy. No step of this
/// class can make an instance healthy. Pure.
/// </summary>
internal static class DeniedChecks
{
    /// <summary>The step that takes the affected instances out of DNS; null if there is none.</summary>
    public static SyncStep? PlanFallback(SyncStep denied, LocalView view, LocalNode node, SyncTokens tokens)
    {
        if (denied is not SyncStep.Register register)
        {
            return null;
        }

        // The agent authorized the maintenance mode when it was enabled, possibly under another node name.
        if (register.Checks is [{ Type: null, Check: { CheckID: Maintenance.NodeCheckId, ServiceID: "" } }])
        {
            return register.Request.Token == tokens.OwnToken
                ? null
                : register with
                {
                    Request = register.Request with { Token = tokens.OwnToken },
                };
        }

        // A check may have recovered, or may have been registered with a new token, while the request was under way.
        var failed = register.Checks.FirstOrDefault(sent =>
            view.Check(sent.Check.CheckID) is { } now && now.Registration == sent.Registration && HasFailed(now, view)
        );
        return failed is { Check: var cause } && OwnsCatalogRecord(cause.ServiceID, view)
            ? new SyncStep.Withdraw(SyncPlan.Removal(node, tokens.OwnToken) with { ServiceID = cause.ServiceID }, cause)
            : null;
    }

    /// <summary>
    /// After a restart, a check is critical until its first result, and so is an alias of that check. That status must
    /// not remove a healthy instance, which could not return without a valid token.
    /// </summary>
    private static bool HasFailed(CheckEntry entry, LocalView view) =>
        HasCriticalResult(entry)
        && (
            AliasedChecks(entry, view) is not { } aliased
            || aliased.Any(static it => !it.IsAlias && HasCriticalResult(it))
        );

    // A check without a type represents maintenance mode, and never has a result.
    private static bool HasCriticalResult(CheckEntry entry) =>
        entry.Check.Status == HealthStatus.Critical && (entry.HasResult || entry.Type is null);

    /// <summary>Null unless the check is an alias of this node or of an existing service on this node.</summary>
    private static IEnumerable<CheckEntry>? AliasedChecks(CheckEntry entry, LocalView view) =>
        entry is { IsAlias: true, Type: { } type }
        && (type.AliasNode.Length == 0 || NameCase.Same(type.AliasNode, entry.Check.Node))
        && (type.AliasService.Length == 0 || view.Service(type.AliasService) is not null)
            ? view.GetChecks(type.AliasService)
            : null;

    /// <summary>
    /// The catalog ignores the case of IDs. Without this rule, any service's token could register a failing service
    /// with the ID of another service in a different case, and so make the agent remove that other service.
    /// </summary>
    private static bool OwnsCatalogRecord(string serviceId, LocalView view) =>
        view.Service(serviceId) is not null
        && !NameCase.Same(serviceId, CatalogComparison.ServerServiceId)
        && view.ServicesIgnoringCase(serviceId).Count() == 1;
}
