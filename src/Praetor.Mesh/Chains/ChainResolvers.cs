using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Chains;

/// <summary>
/// Builds the resolver nodes of one chain: follows redirects and default subsets to a target, and adds its failover.
/// </summary>
internal sealed class ChainResolvers(Compilation compilation, ChainTargets targets)
{
    // Each step to another target is charged this much plus the length of its ID, so that the size limit also bounds
    // the compile time.
    private const int StepBytes = 64;

    /// <summary>Consul's text for a resolver that names a sameness group which does not exist.</summary>
    public static string MissingGroupText(string service) =>
        $"sameness group missing for service {GoQuote.Quote(service)}";

    /// <summary>Adds the node at which requests for a target end, and returns its key.</summary>
    public string Add(TargetName requested)
    {
        var (name, resolver, group) = Resolve(requested, group: "");
        var key = FormatKey(name);
        if (!compilation.Nodes.ContainsKey(key))
        {
            var target = targets.Add(name, resolver);
            var failover = BuildFailover(name, ConfiguredFor(name, resolver, group));
            compilation.Nodes[key] = compilation.Counted(
                new ChainNode
                {
                    Type = "resolver",
                    Name = target.ID,
                    Resolver = new ChainResolver
                    {
                        ConnectTimeout = target.ConnectTimeout,
                        RequestTimeout = resolver.RequestTimeout,
                        Default = IsDefault(resolver) && failover is null,
                        Target = target.ID,
                        Failover = failover,
                    },
                    LoadBalancer = resolver.LoadBalancer,
                }
            );
        }

        return key;
    }

    private string FormatKey(TargetName name) => $"resolver:{compilation.AssignId(name)}";

    /// <summary>
    /// Applies resolvers until the target no longer changes. Returns the final target and its resolver.
    /// </summary>
    /// <param name="name">The first target.</param>
    /// <param name="group">
    /// The sameness group of which the target is a member; empty if none. A member is not redirected to a group again,
    /// which would lead all members to the first one. The result has the group to which a redirect has led.
    /// </param>
    private (TargetName Name, ServiceResolver Resolver, string Group) Resolve(TargetName name, string group)
    {
        var path = new List<string>();
        var seen = new HashSet<TargetName>();
        while (true)
        {
            var resolver = compilation.Entries.FindResolver(name.Service) ?? ServiceResolver.Empty;
            if (name.Peer.Length == 0)
            {
                compilation.Meet(name.Service);
            }

            path.Add(name.Id);
            compilation.Count(StepBytes + path[^1].Length);

            // The ID of a target at a peer has no subset. As in Consul, an existing node is used again whether or not
            // the subset exists.
            if (name.Peer.Length > 0 && compilation.Nodes.ContainsKey(FormatKey(name)))
            {
                return (name, resolver, group);
            }

            if (!seen.Add(name))
            {
                compilation.Fail($"detected circular resolver redirect: [{string.Join(" -> ", path)}]");
            }

            var isMember = group.Length > 0 || name.Peer.Length > 0;
            var redirect = isMember && resolver.Redirect is { SamenessGroup: [_, ..] } ? null : resolver.Redirect;
            if (redirect is { SamenessGroup: [_, ..] named })
            {
                group = named;
                redirect = redirect with { Peer = ListClusters(named, name.Service).FirstOrDefault("") };
            }

            if (compilation.HasFailed || Next(name, redirect, resolver.DefaultSubset) is not { } next)
            {
                if (!resolver.HasSubset(name.Subset))
                {
                    compilation.Fail(
                        $"service {GoQuote.Quote(name.Service)} does not have a subset named {GoQuote.Quote(name.Subset)}"
                    );
                }

                return (name, resolver, group);
            }

            name = next;
        }
    }

    /// <summary>
    /// Applies the redirect or, failing that, the default subset. Returns null if neither changes the target.
    /// </summary>
    private TargetName? Next(TargetName name, ResolverRedirect? redirect, string defaultSubset)
    {
        if (redirect is not null)
        {
            var change = new FailoverTarget
            {
                Service = redirect.Service,
                ServiceSubset = redirect.ServiceSubset,
                Datacenter = redirect.Datacenter,
                Peer = redirect.Peer,
            };
            if (name.With(change, compilation.Own.Datacenter) is var redirected && redirected.Id != name.Id)
            {
                return redirected;
            }
        }

        return name.Subset.Length == 0 && defaultSubset.Length > 0 ? name with { Subset = defaultSubset } : null;
    }

    private static bool IsDefault(ServiceResolver resolver) =>
        resolver
            is {
                DefaultSubset: "",
                Subsets: null or { Count: 0 },
                Redirect: null,
                Failover: null or { Count: 0 },
                LoadBalancer: null,
                PrioritizeByLocality: null
            }
        && resolver.ConnectTimeout == GoDuration.Zero
        && resolver.RequestTimeout == GoDuration.Zero;

    /// <summary>
    /// Chooses a target's failover. After a redirect to a sameness group, the first member fails over to the other
    /// members. A service without a resolver fails over to the default group.
    /// </summary>
    private ResolverFailover? ConfiguredFor(TargetName name, ServiceResolver resolver, string group) =>
        (group.Length > 0 ? group : DefaultGroupFor(name)) is { } members
            ? new() { SamenessGroup = members }
            : resolver.Failover?.GetValueOrDefault(name.Subset) ?? resolver.Failover?.GetValueOrDefault("*");

    /// <summary>Services outside the mesh are not exported, so no peer has them.</summary>
    private string? DefaultGroupFor(TargetName name) =>
        name.Peer.Length == 0
        && compilation.Entries.FindResolver(name.Service) is null
        && compilation.Entries.FindDefaults(name.Service) is null or { ExternalSni: "", Destination: null }
            ? compilation.Entries.DefaultGroup?.Name
            : null;

    /// <summary>A failover target follows redirects and default subsets, but not its own failover.</summary>
    private ChainFailover? BuildFailover(TargetName name, ResolverFailover? failover)
    {
        if (failover is null)
        {
            return null;
        }

        var (own, ids) = (name.Id, new List<string>());
        foreach (var change in ListChanges(failover, name.Service).TakeWhile(_ => !compilation.HasFailed))
        {
            compilation.Count(StepBytes);
            var other = name.With(change, compilation.Own.Datacenter);
            if (other.Id == own)
            {
                // The target is omitted, but building its ID still counts toward the limit. Resolve counts the IDs of
                // the targets that it follows.
                compilation.Count(own.Length);
            }
            else if (other.Peer.Length > 0 && other.Service != name.Service)
            {
                // The local config entries with that name describe an unrelated service.
                compilation.Count(other.Id.Length);
                ids.Add(targets.Add(other, ServiceResolver.Empty, ServiceDefaults.Empty).ID);
            }
            else
            {
                var (resolved, entry, _) = Resolve(other, failover.SamenessGroup);
                ids.Add(targets.Add(resolved, entry).ID);
            }
        }

        return ids.Count == 0
            ? null
            : new ChainFailover
            {
                Targets = ids,
                Policy = failover.Policy ?? compilation.Entries.Proxies.FailoverPolicy,
            };
    }

    private IEnumerable<FailoverTarget> ListChanges(ResolverFailover failover, string service)
    {
        var change = new FailoverTarget { Service = failover.Service, ServiceSubset = failover.ServiceSubset };
        return failover switch
        {
            { Datacenters: { Count: > 0 } datacenters } => datacenters.Select(it => change with { Datacenter = it }),
            { Targets: { Count: > 0 } listed } => listed,
            { SamenessGroup: [_, ..] group } => ListClusters(group, service).Select(it => change with { Peer = it }),
            _ => [change],
        };
    }

    private IEnumerable<string> ListClusters(string group, string service)
    {
        var found = compilation.Entries.FindGroup(group);
        if (found is null)
        {
            compilation.Fail(MissingGroupText(service));
        }

        return found?.Clusters() ?? [];
    }
}
