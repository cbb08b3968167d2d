using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Certificates.Connections;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Grpc.Services;
using Praetor.Grpc.Serving;
using Praetor.Model.Peerings;
using Praetor.Platform.Tls;
using Praetor.Rpc.Port;
using Praetor.Sockets;
using Praetor.Xds;

namespace Praetor.Composition;

/// <summary>
/// The ports for proxies and other gRPC clients outside of the cluster: 8502 without TLS and 8503 with it. Both have
/// the same services.
/// </summary>
internal sealed class GrpcPorts : IDisposable
{
    // Applies to the TLS handshake, and again to the wait for the first call. Clients of these ports make a call as
    // soon as they connect.
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(10);

    private readonly AddressesConfig _addresses;
    private readonly AgentCertificates _certificates;
    private readonly ServerLeaf? _serverLeaf;
    private readonly string? _peeringPrefix;
    private readonly FairQueue _queue;
    private readonly PerformanceConfig _performance;
    private readonly GrpcServer _server;
    private readonly GrpcServer _peerServer;
    private readonly PortListener _plain;
    private readonly PortListener _secured;

    public GrpcPorts(
        LocalAgent agent,
        IAgentRole role,
        DnsRelay dns,
        AgentCertificates certificates,
        ILoggerFactory loggers
    )
    {
        (_addresses, _certificates) = (agent.Config.Addresses, certificates);
        var server = role as ServerRole;
        _serverLeaf = server is null ? null : new ServerLeaf(agent.Leaves, () => server.ManagementSecret);
        Xds = new XdsServer(
            agent,
            new XdsSeams
            {
                CountProxies = server is null ? null : server.CountProxies,
                CountAvoidedServers = () => server?.CountAvoidedServers() ?? 0,
                ReadNextFault = () => server?.NextFault ?? default,
                HasIPv6 = Socket.OSSupportsIPv6,
                Time = TimeProvider.System,
                Random = new Random(),
                Loggers = loggers,
            }
        );
        _peeringPrefix =
            server is not null && agent.Config.Connect is { Enabled: true, IsPeeringEnabled: true }
                ? PeeringToken.FormatServerName(agent.Config.Node.Datacenter, trustDomain: "")
                : null;
        _queue = role.Queue;
        _performance = agent.Config.Performance;
        _server = CreateServer(Services(server, dns), loggers, agent.Telemetry);
        _peerServer = CreateServer(server is null ? [] : [server.PeerService], loggers, meters: null);
        (_plain, _secured) = (CreateListener(_addresses.Grpc, loggers), CreateListener(_addresses.GrpcTls, loggers));
        Apply(agent.Config);
    }

    public XdsServer Xds { get; }

    /// <summary>Binds the addresses, and serves them until the token is cancelled.</summary>
    /// <exception cref="IOException">An address is in use, or does not belong to this host.</exception>
    public void Start(Background background, CancellationToken stopping)
    {
        foreach (
            var path in _addresses.Grpc.Concat(_addresses.GrpcTls).Select(static it => it.SocketPath).OfType<string>()
        )
        {
            ListenSockets.DeleteFile(path);
        }

        _plain.Bind();
        _secured.Bind();
        Xds.Run(_queue, background, stopping);
        background.Run("grpc-port", token => _plain.RunAsync(_server.ServeAsync, token), stopping);
        background.Run("grpc-tls-port", token => _secured.RunAsync(ServeSecuredAsync, token), stopping);
    }

    /// <summary>Applies the limits of a reloaded configuration.</summary>
    public void Apply(AgentConfig config)
    {
        _plain.ConnectionsPerClientMax = _secured.ConnectionsPerClientMax = config.Limits.GrpcMaxConnectionsPerClient;
        Xds.LimitUpdates(config.Limits.XdsUpdatesPerSecond);
    }

    public void Dispose()
    {
        _plain.Dispose();
        _secured.Dispose();
        _server.Dispose();
        _peerServer.Dispose();
    }

    private GrpcServer CreateServer(
        IEnumerable<IGrpcService> services,
        ILoggerFactory loggers,
        IMeterFactory? meters
    ) =>
        new(services, _queue, TimeProvider.System, loggers, meters)
        {
            IdleTimeout = HandshakeTimeout,
            KeepAliveInterval = _performance.GrpcKeepaliveInterval.ToTimeSpan(),
            KeepAliveTimeout = _performance.GrpcKeepaliveTimeout.ToTimeSpan(),
        };

    /// <summary>Lists the gRPC services. The list is enumerated at the first connection.</summary>
    private IEnumerable<IGrpcService> Services(ServerRole? server, DnsRelay dns)
    {
        yield return Xds.Service;
        yield return ExternalServices.CreateForDns(dns);
        foreach (var service in server?.DataplaneServices ?? [])
        {
            yield return service;
        }
    }

    private async Task ServeSecuredAsync(NetworkStream connection, IPAddress client, CancellationToken stopping)
    {
        var profile = _certificates.Current.Grpc;
        await using var secured = await AcceptAsync(profile, connection.Socket, client, stopping);

        // Any client can send the peering server name, which needs no client certificate. Such a connection must not
        // reach xDS or DNS if verify_incoming is set.
        var isUnverified = profile.Settings.VerifiesIncoming && IsForPeers(secured.TargetHostName);
        await (isUnverified ? _peerServer : _server).ServeAsync(secured, client, stopping);
    }

    private async ValueTask<SslStream> AcceptAsync(
        TlsProfile profile,
        Socket socket,
        IPAddress client,
        CancellationToken stopping
    )
    {
        using var deadline = new ResettableTimeout(HandshakeTimeout, TimeProvider.System, stopping);
        using var limit = new HandshakeLimit(_queue, client);
        return await profile.AcceptByNameAsync(
            new HandshakeStream(socket, limit),
            SslApplicationProtocol.Http2,
            async name =>
                IsForPeers(name)
                    ? (await LeafAsync(limit, deadline.Token), false)
                    : (
                        profile.Certificate ?? await LeafAsync(limit, deadline.Token),
                        profile.Settings.VerifiesIncoming
                    ),
            deadline.Token
        );
    }

    /// <summary>Matches only the prefix of the server name. The client verifies the trust domain.</summary>
    private bool IsForPeers(string name) =>
        _peeringPrefix is not null && name.StartsWith(_peeringPrefix, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Reads the server's leaf certificate. Pauses the handshake limit meanwhile, so that waiting for the leader to
    /// sign the certificate does not delay other handshakes.
    /// </summary>
    private async ValueTask<OwnCertificate> LeafAsync(HandshakeLimit limit, CancellationToken deadline)
    {
        limit.Pause();
        var leaf = await (_serverLeaf ?? throw new IOException("tls.grpc has no cert_file and key_file")).ReadAsync(
            deadline
        );
        await limit.ResumeAsync(deadline);
        return leaf;
    }

    private static PortListener CreateListener(IReadOnlyList<ListenAddress> addresses, ILoggerFactory loggers) =>
        new(
            [.. addresses.Select(HttpInterface.ToEndPoint).Distinct()],
            "gRPC",
            ConnectionDescriptors.CreateLimit(loggers),
            TimeProvider.System,
            loggers.CreateLogger<GrpcServer>()
        );
}
