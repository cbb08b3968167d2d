using Microsoft.Extensions.Logging;
using Praetor.Agent.Membership;
using Praetor.Configuration;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Tunnels;
using Praetor.Model.Membership;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.Server.Federation;

namespace Praetor.Composition;

/// <summary>
/// Routes a server's RPCs and gossip for other datacenters through mesh gateways. Members of the WAN pool are named
/// <c>node.datacenter</c>.
/// </summary>
internal sealed class GatewayFederation : IPoolTunnels
{
    private readonly GatewayDialer _dialer;

    private GatewayFederation(GatewayDialer dialer, GossipPool wan, GatewayJoinLoop joins) =>
        (_dialer, Pool, Joins) = (dialer, wan, joins);

    /// <summary>The WAN pool, which receives the gossip that arrives at the server port.</summary>
    public GossipPool Pool { get; }

    public GatewayJoinLoop Joins { get; }

    /// <summary>
    /// Configures the dialer and the pool, which must not be in use yet. Returns null and changes nothing unless
    /// federation through gateways is enabled.
    /// </summary>
    public static GatewayFederation? Install(
        AgentConfig config,
        GatewayLocator gateways,
        ServerDialer calls,
        GossipPool? wan,
        ServerPortTls tls,
        ILoggerFactory loggers
    )
    {
        if (!config.Connect.MeshGatewayWanFederation || wan is null)
        {
            return null;
        }

        var dialer = new GatewayDialer(
            config.Node.Datacenter,
            gateways.To,
            tls.Current,
            config.Addresses.Bind,
            TimeProvider.System
        );
        var seams = new GatewayJoinSeams(gateways.Datacenters, gateways.UsePrimaryGateways, JoinDiscovery.FindAsync);
        var joins = new GatewayJoinLoop(
            wan,
            config,
            seams,
            TimeProvider.System,
            loggers.CreateLogger<GatewayJoinLoop>()
        );
        var federation = new GatewayFederation(dialer, wan, joins);
        calls.Gateways = dialer;
        wan.UseTunnels(federation);
        return federation;
    }

    public bool LeadsTo(string node) => _dialer.LeadsTo(ParseServer(node).Datacenter);

    public ValueTask<Stream> DialForPacketsAsync(string node, CancellationToken cancellationToken) =>
        _dialer.DialAsync(ParseServer(node), ConnectionKind.GossipPackets, cancellationToken);

    public ValueTask<Stream> DialForStreamAsync(string node, CancellationToken cancellationToken) =>
        _dialer.DialAsync(ParseServer(node), ConnectionKind.GossipStream, cancellationToken);

    /// <summary>
    /// Splits a WAN member's name at the last dot, because datacenter names contain no dots. A name without a dot
    /// counts as local.
    /// </summary>
    private static ServerAddress ParseServer(string node) =>
        node.LastIndexOf('.') is var dot and >= 0
            ? new(node[..dot], node[(dot + 1)..], Address: "", UsesTls: true)
            : new(node, Datacenter: "", Address: "", UsesTls: true);
}
