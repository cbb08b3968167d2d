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

    public static string? FaultOf(ServiceResolver resolver) =>
        FaultOfName(resolver.Name)
        ?? FaultOfMeta(resolver.Meta)
        ?? FaultOfFirst(resolver.Subsets, static (subset, _) => FaultOfSubset(subset.Key, subset.Value))
        ?? (
            resolver.HasSubset(resolver.DefaultSubset)
                ? null
                : $"DefaultSubset {GoQuote.Quote(resolver.DefaultSubset)} is not a valid subset"
        )
        ?? resolver.PrioritizeByLocality?.Fault()
        ?? (resolver.Redirect is { } redirect ? FaultOf(redirect, resolver) : null)
        ?? FaultOfFirst(
            resolver.Failover,
            (failover, _) =>
                After($"Bad Failover[{GoQuote.Quote(failover.Key)}]", FaultOf(failover.Value, failover.Key, resolver))
        )
        ?? FaultOfConnectTimeout(resolver.ConnectTimeout)
        ?? (resolver.LoadBalancer is { } balancer ? LoadBalancerRules.FaultOf(balancer) : null);

    private static string? FaultOfSubset(string name, ServiceSubset subset)
    {
        if (name.Length == 0)
        {
            return "Subset defined with empty name";
        }

        if (name.Length > SubsetLengthMax)
        {
            return $"Subset {GoQuote.Quote(name)} is invalid: must be non-empty and 63 characters or fewer";
        }

        if (
            name is ['-', ..] or [.., '-']
            || !name.All(static it => it is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-')
        )
        {
            return $"Subset {GoQuote.Quote(name)} is invalid: must be 63 characters or fewer, begin or end with lower case alphanumeric characters, "
                + "and contain lower case alphanumeric characters or '-' in between";
        }

        return After(
            $"Filter for subset {GoQuote.Quote(name)} is not a valid expression: ",
            RecordFilter.FaultOfSyntax(subset.Filter)
        );
    }

    private static string? FaultOf(ResolverRedirect redirect, ServiceResolver resolver) =>
        After("Redirect: ", FaultOfEnterprise(("Partition", redirect.Partition), ("Namespace", redirect.Namespace)))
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
                FaultOfOwnSubset(resolver, (redirect.Service, redirect.ServiceSubset), resolver.Name)
            ),
        };

    /// <summary>The error text is appended to the name of the failover, so it begins with a colon or a dot.</summary>
    private static string? FaultOf(ResolverFailover failover, string subset, ServiceResolver resolver) =>
        After(": ", FaultOfFields(failover, subset, resolver) ?? FaultOfCombination(failover))
        ?? FaultOfFirst(failover.Targets, (target, at) => After($".Targets[{at}]: ", FaultOf(target, resolver)))
        ?? (
            failover.Datacenters?.Any(static it => it.Length == 0) == true
                ? ".Datacenters: found empty datacenter"
                : null
        );

    private static string? FaultOfFields(ResolverFailover failover, string subset, ServiceResolver resolver) =>
        FaultOfEnterprise(("Namespace", failover.Namespace))
        ?? failover switch
        {
            _ when subset != "*" && resolver.Subsets?.ContainsKey(subset) != true => "not a valid subset subset",
            { Service: "", ServiceSubset: "", SamenessGroup: "", Targets: null or [], Datacenters: null or [] } =>
                "one of Service, ServiceSubset, Namespace, Targets, SamenessGroup, or Datacenters is required",
            _ when failover.Policy?.Fault() is { } policy => policy,
            _ => FaultOfOwnSubset(resolver, (failover.Service, failover.ServiceSubset), failover.Service),
        };

    private static string? FaultOfCombination(ResolverFailover failover) =>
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

    private static string? FaultOf(FailoverTarget target, ServiceResolver resolver) =>
        FaultOfEnterprise(("Partition", target.Partition), ("Namespace", target.Namespace))
        ?? target switch
        {
            { Peer: not "", ServiceSubset: not "" } => "Peer cannot be set with ServiceSubset",
            { Peer: not "", Datacenter: not "" } => "Peer cannot be set with Datacenter",
            _ => FaultOfOwnSubset(resolver, (target.Service, target.ServiceSubset), resolver.Name),
        };

    /// <summary>The subsets of other services are checked when the chain is compiled.</summary>
    private static string? FaultOfOwnSubset(
        ServiceResolver resolver,
        (string Service, string Subset) named,
        string shownName
    ) =>
        (named.Service.Length == 0 || named.Service == resolver.Name) && !resolver.HasSubset(named.Subset)
            ? $"ServiceSubset {GoQuote.Quote(named.Subset)} is not a valid subset of {GoQuote.Quote(shownName)}"
            : null;

    private static string? FaultOfEnterprise(params (string Name, string Value)[] fields) =>
        FaultOfFirst(
            fields,
            static (field, _) => field.Value.Length > 0 ? $"Setting {field.Name} requires Consul Enterprise" : null
        );

    private static string? FaultOfConnectTimeout(GoDuration timeout) =>
        timeout < GoDuration.Zero ? $"Bad ConnectTimeout '{timeout}', must be >= 0" : null;
}
