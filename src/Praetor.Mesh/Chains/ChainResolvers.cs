using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Chains;

/// <summary>Makes the resolver nodes of one chain: follows redirects and default subsets to a target, and adds its failover.</summary>
internal sealed class ChainResolvers(Compilation compilation, ChainTargets targets)
{
    // What a step from one target to the next counts beside the length of the ID, so that the size of a chain bounds the time too.
    private const int StepBytes = 64;

    /// <summary>Adds the node at which requests for a target end, and returns its key.</summary>
    public string Add(TargetName asked)
    {
        var (name, resolver) = Resolve(asked);
        var key = $"resolver:{name.Id}";
        if (!compilation.Nodes.ContainsKey(key))
        {
            var target = targets.Add(name, resolver);
            compilation.Nodes[key] = compilation.Counted(
                new ChainNode
                {
                    Type = "resolver",
                    Name = target.ID,
                    Resolver = new ChainResolver
                    {
                        ConnectTimeout = target.ConnectTimeout,
                        RequestTimeout = resolver.RequestTimeout,
                        Default = IsDefault(resolver),
                        Target = target.ID,
                        Failover = FailoverOf(name, resolver),
                    },
                    LoadBalancer = resolver.LoadBalancer,
                }
            );
        }

        return key;
    }

    /// <summary>Applies the entry of the target's service until the target stays the same. Returns the last target and its entry.</summary>
    private (TargetName Name, ServiceResolver Resolver) Resolve(TargetName name)
    {
        var path = new List<string>();
        var seen = new HashSet<TargetName>();
        while (true)
        {
            var resolver = compilation.Entries.ResolverOf(name.Service) ?? ServiceResolver.Empty;
            if (name.Peer.Length == 0)
            {
                compilation.Meet(name.Service);
            }

            path.Add(name.Id);
            compilation.Count(StepBytes + path[^1].Length);
            if (!seen.Add(name))
            {
                compilation.Fail($"detected circular resolver redirect: [{string.Join(" -> ", path)}]");
            }

            if (compilation.HasFailed || Next(name, resolver) is not { } next)
            {
                if (!resolver.HasSubset(name.Subset))
                {
                    compilation.Fail(
                        $"service {GoQuote.Quote(name.Service)} does not have a subset named {GoQuote.Quote(name.Subset)}"
                    );
                }

                return (name, resolver);
            }

            name = next;
        }
    }

    /// <summary>The target after the redirect, or else with the default subset; null if neither changes it.</summary>
    private TargetName? Next(TargetName name, ServiceResolver resolver)
    {
        if (resolver.Redirect is { } redirect)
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

        return name.Subset.Length == 0 && resolver.DefaultSubset.Length > 0
            ? name with
            {
                Subset = resolver.DefaultSubset,
            }
            : null;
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

    /// <summary>A failover target follows redirects and default subsets, but not its own failover.</summary>
    private ChainFailover? FailoverOf(TargetName name, ServiceResolver resolver)
    {
        if (
            (resolver.Failover?.GetValueOrDefault(name.Subset) ?? resolver.Failover?.GetValueOrDefault("*"))
            is not { } failover
        )
        {
            return null;
        }

        var ids = new List<string>();
        foreach (var change in ChangesOf(failover).TakeWhile(_ => !compilation.HasFailed))
        {
            compilation.Count(StepBytes);
            if (name.With(change, compilation.Own.Datacenter) is var other && other.Id != name.Id)
            {
                var (resolved, entry) = Resolve(other);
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

    private static IEnumerable<FailoverTarget> ChangesOf(ResolverFailover failover)
    {
        var change = new FailoverTarget { Service = failover.Service, ServiceSubset = failover.ServiceSubset };
        return failover switch
        {
            { Datacenters: { Count: > 0 } datacenters } => datacenters.Select(it => change with { Datacenter = it }),
            { Targets: { Count: > 0 } listed } => listed,
            _ => [change],
        };
    }
}
