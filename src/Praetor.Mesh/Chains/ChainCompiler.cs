using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Chains;

/// <summary>
/// Compiles the discovery chain of a service from the config entries. See docs/internals/discovery-chain.md.
/// </summary>
/// <remarks>
/// 1. Follow the router, splitters and resolvers from the service.
/// 2. Look for cycles of splitters.
/// 3. Check that the protocol allows routing.
/// 4. Flatten nested splitters.
/// This is Consul's order. It determines which of several errors is reported.
/// </remarks>
public sealed class ChainCompiler
{
    private readonly Compilation _compilation;
    private readonly ChainTargets _targets;
    private readonly ChainResolvers _resolvers;
    private readonly ChainSplitters _splitters;

    private ChainCompiler(EntrySet entries, DiscoveryChainRequest request, string trustDomain, ChainPurpose purpose)
    {
        _compilation = new Compilation(entries, request, purpose);
        _targets = new ChainTargets(_compilation, trustDomain);
        _resolvers = new ChainResolvers(_compilation, _targets);
        _splitters = new ChainSplitters(_compilation, _resolvers);
    }

    private EntrySet Entries => _compilation.Entries;

    private TargetName Own => _compilation.Own;

    private string OverrideProtocol => _compilation.Request.OverrideProtocol;

    /// <summary>Compiles a chain, or says why that is impossible. The config entries need not be valid.</summary>
    /// <param name="entries">The config entries. Only those that the chain depends on are read.</param>
    /// <param name="request">The service, the datacenter of its targets, and the overrides.</param>
    /// <param name="trustDomain">The last part of the names of targets.</param>
    /// <param name="chain">
    /// The chain, without virtual IP addresses and peer localities, which config entries do not contain.
    /// </param>
    /// <param name="fault">Consul's error text.</param>
    public static bool TryCompile(
        EntrySet entries,
        DiscoveryChainRequest request,
        string trustDomain,
        [NotNullWhen(true)] out DiscoveryChain? chain,
        [NotNullWhen(false)] out string? fault
    )
    {
        (chain, var compilation) = Run(entries, request, trustDomain, ChainPurpose.Proxy);
        fault = compilation.Fault;
        return chain is not null;
    }

    /// <summary>Returns the chain, which is null on failure, together with the compiler's final state.</summary>
    internal static (DiscoveryChain? Chain, Compilation Compilation) Run(
        EntrySet entries,
        DiscoveryChainRequest request,
        string trustDomain,
        ChainPurpose purpose
    )
    {
        var compiler = new ChainCompiler(entries, request, trustDomain, purpose);
        return (compiler.Compile(), compiler._compilation);
    }

    private DiscoveryChain? Compile()
    {
        var router = Entries.FindRouter(Own.Service);
        var hasRouting = router is not null || Entries.FindSplitter(Own.Service) is not null;
        var isRoutingIgnored = hasRouting && OverrideProtocol.Length > 0 && !Protocols.IsHttp(OverrideProtocol);
        var start = hasRouting && !isRoutingIgnored ? AddRouting(router) : _resolvers.Add(Own);
        return _compilation.HasFailed ? null : Describe(start, isRoutingIgnored);
    }

    /// <summary>
    /// Adds the router, or else the service's splitter, and all that follows. Returns the key of the first node.
    /// </summary>
    private string AddRouting(ServiceRouter? router)
    {
        var node = router is null ? null : BuildRouterNode(router);
        var start = node is null ? _splitters.Add(Own) : $"router:{node.Name}";
        List<string> next = [.. node?.Routes?.Select(static route => route.NextNode) ?? [start]];
        _splitters.CheckCycles(next, node is null ? [] : [start]);
        if (!Protocols.IsHttp(_compilation.Protocol))
        {
            _compilation.FailChain(
                $"uses a protocol {GoQuote.Quote(_compilation.Protocol)} that does not permit advanced routing or splitting behavior"
            );
        }

        foreach (var key in next.Where(_splitters.Has).TakeWhile(_ => !_compilation.HasFailed))
        {
            _compilation.Nodes[key] = _compilation.IsBounded ? _splitters.Flatten(key) : _splitters.GetNode(key);
        }

        if (node is not null)
        {
            _compilation.Nodes[start] = node;
        }

        return start;
    }

    /// <summary>Builds a router's node, and appends a default route to the service itself.</summary>
    private ChainNode BuildRouterNode(ServiceRouter router)
    {
        _compilation.Meet(Own.Service);

        // Consul's checks continue with the router's spelling of the name, which decides whether they see a proposed
        // config entry. A chain for a proxy keeps the requested spelling, because the proxy compares that name with the
        // certificate of the upstream.
        var own = _compilation.IsCheck ? Own with { Service = router.Name } : Own;
        var last = new ServiceRoute
        {
            Match = new() { Http = new() { PathPrefix = "/" } },
            Destination = new()
            {
                Service = own.Service,
                Namespace = Own.Namespace,
                Partition = Own.Partition,
            },
        };
        return new ChainNode
        {
            Type = "router",
            Name = $"{Own.Service}.{Own.Namespace}.{Own.Partition}",
            Routes =
            [
                .. (router.Routes ?? [])
                    .Append(last)
                    .TakeWhile(_ => !_compilation.HasFailed)
                    .Select(route => Follow(route, own)),
            ],
        };
    }

    private ChainRoute Follow(ServiceRoute route, TargetName own)
    {
        var destination = route.Destination ?? ServiceRouteDestination.Empty;
        var change = new FailoverTarget
        {
            Service = destination.Service,
            ServiceSubset = destination.ServiceSubset,
            Namespace = destination.Namespace,
            Partition = destination.Partition,
        };
        return _compilation.Counted(
            new ChainRoute { Definition = route, NextNode = _splitters.Add(own.With(change, own.Datacenter)) }
        );
    }

    private DiscoveryChain Describe(string start, bool isRoutingIgnored)
    {
        var protocol = OverrideProtocol.Length > 0 ? OverrideProtocol : _compilation.Protocol;
        var applied = _targets.Applied with
        {
            OverrideProtocol = isRoutingIgnored || protocol != _compilation.Protocol ? protocol : "",
        };
        var defaults = Entries.FindDefaults(Own.Service);
        return new DiscoveryChain
        {
            ServiceName = Own.Service,
            Namespace = Own.Namespace,
            Partition = Own.Partition,
            Datacenter = Own.Datacenter,
            CustomizationHash = CustomizationHash.Compute(applied),
            Default =
                _compilation.Nodes[start].Resolver is { Default: true } resolver
                && _targets.All[resolver.Target].Service == Own.Service,
            Protocol = protocol,
            ServiceMeta = defaults?.Meta,
            EnvoyExtensions = [.. Entries.Proxies.EnvoyExtensions ?? [], .. defaults?.EnvoyExtensions ?? []],
            StartNode = start,
            Nodes = _compilation.Nodes,
            Targets = _targets.All,
        };
    }
}
