using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>The parts of a mesh gateway's listeners that serve cluster peering.</summary>
/// <param name="Exports">The filter chains of exported services.</param>
/// <param name="Routes">The route configurations that these chains refer to.</param>
/// <param name="Streams">Has the filter chains for the peerings' own streams.</param>
internal sealed record PeerPassages(
    IReadOnlyList<FilterChain> Exports,
    IReadOnlyList<string> Routes,
    StreamEntrances Streams
)
{
    /// <summary>
    /// Adds clusters and routes. Add the gateway's own resources first, because peers choose some of these names and
    /// the first resource with a name wins.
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

    /// <summary>Adds the filter chains to a listener whose last chain matches all other names.</summary>
    public Listener AddTo(Listener listener, BindAddress address)
    {
        var own = listener.FilterChains.ToList();
        listener.FilterChains.Clear();
        listener.FilterChains.Add([.. Exports, .. own[..^1], .. Streams.ChainsAt(address), own[^1]]);
        return listener;
    }
}
