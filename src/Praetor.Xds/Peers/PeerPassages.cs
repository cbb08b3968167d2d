using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>What a mesh gateway does for peers, as its listeners need it.</summary>
/// <param name="Exports">The filter chains of exported services.</param>
/// <param name="Routes">The route configurations that those ask for.</param>
/// <param name="Streams">Has the filter chains for the peerings' own streams.</param>
internal sealed record PeerPassages(
    IReadOnlyList<FilterChain> Exports,
    IReadOnlyList<string> Routes,
    StreamEntrances Streams
)
{
    /// <summary>
    /// Adds clusters and routes. Peers choose the names of some, so the gateway's own must be added before: the first
    /// of a name stays.
    /// </summary>
    public static PeerPassages Add(
        RenderContext context,
        Gateway gateway,
        ResourceSet resources,
        UpstreamConnectionOptions? keepalive
    )
    {
        var (exports, streams) = (
            new ExportEntrances(context, gateway, resources),
            new StreamEntrances(context, gateway, resources)
        );
        if (context.Require(new RootsQuery()) is not { } roots)
        {
            return new([], [], streams);
        }

        streams.Add(roots, keepalive);
        var chains = exports.Add(roots);
        foreach (var import in context.Read(new ImportsQuery()) ?? [])
        {
            resources.Add(context.Read(new PassedImport(gateway, import, keepalive)));
        }

        return new(chains, exports.Routes, streams);
    }

    /// <summary>Adds the filter chains to a listener whose last chain takes all other names.</summary>
    public Listener AddTo(Listener listener, BindAddress address)
    {
        var own = listener.FilterChains.ToList();
        listener.FilterChains.Clear();
        listener.FilterChains.Add([.. Exports, .. own[..^1], .. Streams.ChainsAt(address), own[^1]]);
        return listener;
    }
}
