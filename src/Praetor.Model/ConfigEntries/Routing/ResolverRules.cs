using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>
/// Validates a <see cref="ServiceResolver"/> in isolation. The error texts and their order are Consul's.
/// </summary>
internal static class ResolverRules
{
    // The name of a subset becomes a label of a host name.
    private const int SubsetLengthMax = 63;

    public static string? Validate(ServiceResolver resolver) =>
        ValidateName(resolver.Name)
        ?? ValidateMeta(resolver.Meta)
        ?? ValidateFirst(resolver.Subsets, static (subset, _) => ValidateSubset(subset.Key, subset.Value))
        ?? (
            resolver.HasSubset(resolver.DefaultSubset)
                ? null
                : $"DefaultSubset {GoQuote.Quote(resolver.DefaultSubset)} is not a valid subset"
        )
        ?? resolver.PrioritizeByLocality?.Fault()
        ?? (resolver.Redirect is { } redirect ? Validate(redirect, resolver) : null)
        ?? ValidateFirst(
            resolver.Failover,
            (failover, _) =>
                After($"Bad Failover[{GoQuote.Quote(failover.Key)}]", Validate(failover.Value, failover.Key, resolver))
        )
        ?? ValidateConnectTimeout(resolver.ConnectTimeout)
        ?? (resolver.LoadBalancer is { } balancer ? LoadBalancerRules.Validate(balancer) : null);

    private static string? ValidateSubset(string name, ServiceSubset subset)
    {
        if (name.Length == 0)
        {
            return "Subset defined with empty name";
        }

        if (name.Length > SubsetLengthMax)
        {
            return $"Subset {GoQuote.Quote(name)} is invalid: must be non-empty and 63 characters or fewer";
        }

        if (!IsLabel(name))
        {
            return $"Subset {GoQuote.Quote(name)} is invalid: must be 63 characters or fewer, begin or end with lower case alphanumeric characters, "
                + "and contain lower case alphanumeric characters or '-' in between";
        }

        return After(
            $"Filter for subset {GoQuote.Quote(name)} is not a valid expression: ",
            RecordFilter.ValidateSyntax(subset.Filter)
        );
    }

    private static string? Validate(ResolverRedirect redirect, ServiceResolver resolver) =>
        After("Redirect: ", ValidateEnterprise(("Partition", redirect.Partition), ("Namespace", redirect.Namespace)))
        ?? redirect switch
        {
            _ when resolver.Failover?.Count > 0 => "Redirect and Failover cannot both be set",
            { Service: "", ServiceSubset: "", Datacenter: "", Peer: "", SamenessGroup: "" } => "Redirect is empty",
            { SamenessGroup: not "", ServiceSubset: not "" } =>
                "Redirect.SamenessGroup cannot be set with Redirect.ServiceSubset",
            { SamenessGroup: not "", Datacenter: not "" } =>
                "Redirect.SamenessGroup cannot be set with Redirect.Datacenter",
            { SamenessGroup: not "", Peer: not "" } => "Redirect.SamenessGroup cannot be set with Redirect.Peer",
            { Peer: not "", ServiceSubset: not "" } => "Redirect.Peer cannot be set with Redirect.ServiceSubset",
            { Peer: not "", Datacenter: not "" } => "Redirect.Peer cannot be set with Redirect.Datacenter",
            { Service: "", ServiceSubset: not "" } => "Redirect.ServiceSubset defined without Redirect.Service",
            { Service: "", Peer: not "" } => "Redirect.Peer defined without Redirect.Service",
            _ => After(
                "Redirect.",
                ValidateOwnSubset(resolver, (redirect.Service, redirect.ServiceSubset), resolver.Name)
            ),
        };

    /// <summary>The error text is appended to the name of the failover, so it begins with a colon or a dot.</summary>
    private static string? Validate(ResolverFailover failover, string subset, ServiceResolver resolver) =>
        After(": ", ValidateFields(failover, subset, resolver) ?? ValidateCombination(failover))
        ?? ValidateFirst(failover.Targets, (target, at) => After($".Targets[{at}]: ", Validate(target, resolver)))
        ?? (
            failover.Datacenters?.Any(static it => it.Length == 0) == true
                ? ".Datacenters: found empty datacenter"
                : null
        );

    private static string? ValidateFields(ResolverFailover failover, string subset, ServiceResolver resolver) =>
        ValidateEnterprise(("Namespace", failover.Namespace))
        ?? failover switch
        {
            _ when subset != "*" && resolver.Subsets?.ContainsKey(subset) != true => "not a valid subset subset",
            { Service: "", ServiceSubset: "", SamenessGroup: "", Targets: null or [], Datacenters: null or [] } =>
                "one of Service, ServiceSubset, Namespace, Targets, SamenessGroup, or Datacenters is required",
            _ when failover.Policy?.Fault() is { } policy => policy,
            _ => ValidateOwnSubset(resolver, (failover.Service, failover.ServiceSubset), failover.Service),
        };

    private static string? ValidateCombination(ResolverFailover failover) =>
        failover switch
        {
            { SamenessGroup: not "", Datacenters.Count: > 0 } => "SamenessGroup cannot be set with Datacenters",
            { SamenessGroup: not "", ServiceSubset: not "" } => "SamenessGroup cannot be set with ServiceSubset",
            { SamenessGroup: not "", Targets.Count: > 0 } => "SamenessGroup cannot be set with Targets",
            { Targets: null or [] } => null,
            { Datacenters.Count: > 0 } => "Targets cannot be set with Datacenters",
            { ServiceSubset: not "" } => "Targets cannot be set with ServiceSubset",
            { Service: not "" } => "Targets cannot be set with Service",
            _ => null,
        };

    private static string? Validate(FailoverTarget target, ServiceResolver resolver) =>
        ValidateEnterprise(("Partition", target.Partition), ("Namespace", target.Namespace))
        ?? target switch
        {
            { Peer: not "", ServiceSubset: not "" } => "Peer cannot be set with ServiceSubset",
            { Peer: not "", Datacenter: not "" } => "Peer cannot be set with Datacenter",
            _ => ValidateOwnSubset(resolver, (target.Service, target.ServiceSubset), resolver.Name),
        };

    /// <summary>The subsets of other services are checked when the chain is compiled.</summary>
    private static string? ValidateOwnSubset(
        ServiceResolver resolver,
        (string Service, string Subset) named,
        string shownName
    ) =>
        (named.Service.Length == 0 || named.Service == resolver.Name) && !resolver.HasSubset(named.Subset)
            ? $"ServiceSubset {GoQuote.Quote(named.Subset)} is not a valid subset of {GoQuote.Quote(shownName)}"
            : null;

    private static string? ValidateEnterprise(params (string Name, string Value)[] fields) =>
        ValidateFirst(
            fields,
            static (field, _) => field.Value.Length > 0 ? $"Setting {field.Name} requires Consul Enterprise" : null
        );

    private static string? ValidateConnectTimeout(GoDuration timeout) =>
        timeout < GoDuration.Zero ? $"Bad ConnectTimeout '{timeout}', must be >= 0" : null;
}
