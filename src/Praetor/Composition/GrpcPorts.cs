using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Grpc.Services;
using Praetor.Grpc.Serving;
using Praetor.Platform.Tls;
using Praetor.Rpc.Port;
using Praetor.Xds;

namespace Praetor.Composition;

/// <summary>The ports for proxies and other gRPC clients outside of the cluster: 8502 without TLS and 8503 with it. Both have the same services.</summary>
internal sealed class GrpcPorts : IDisposable
{
    // For the TLS handshake, and again for the first call. Clients of these ports connect in order to call at once.
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(10);

    private readonly AddressesConfig _addresses;
    private readonly AgentCertificates _certificates;
    private readonly ServerLeaf? _serverLeaf;
    private readonly GrpcServer _server;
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
        var (server, memory) = (role as ServerRole, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);
        _serverLeaf = server is null ? null : new ServerLeaf(agent.Leaves, () => server.ManagementSecret);
        Xds = new XdsServer(
            agent,
            new XdsSeams
            {
                CountProxies = server is null ? null : server.CountProxies,
                MemoryBytes = memory,
                HasIPv6 = Socket.OSSupportsIPv6,
                Time = TimeProvider.System,
                Random = new Random(),
                Loggers = loggers,
            }
        );
        _server = new GrpcServer(
            Services(server, dns),
            new StreamShares(memory),
            TimeProvider.System,
            loggers,
            agent.Telemetry
        )
        {
            IdleTimeout = HandshakeTimeout,
        };
        (_plain, _secured) = (ListenerOf(_addresses.Grpc, loggers), ListenerOf(_addresses.GrpcTls, loggers));
        Apply(agent.Config);
    }

    public XdsServer Xds { get; }

    /// <summary>Binds the addresses, and serves them until stopping.</summary>
    /// <exception cref="IOException">An address is in use, or not of this machine.</exception>
    public void Start(Background background, CancellationToken stopping)
    {
        foreach (
            var path in _addresses.Grpc.Concat(_addresses.GrpcTls).Select(static it => it.SocketPath).OfType<string>()
        )
        {
            // An agent that was killed left it behind; while it exists, listening there fails.
            File.Delete(path);
        }

        _plain.Bind();
        _secured.Bind();
        Xds.Run(background, stopping);
        background.Run("grpc-port", token => _plain.RunAsync(_server.ServeAsync, token), stopping);
        background.Run("grpc-tls-port", token => _secured.RunAsync(ServeSecuredAsync, token), stopping);
    }

    /// <summary>Takes the limits of a reloaded configuration.</summary>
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
    }

    /// <summary>One line for each service. Enumerated for the first connection.</summary>
    private IEnumerable<IGrpcService> Services(ServerRole? server, DnsRelay dns)
    {
        yield return Xds.Service;
        yield return ExternalServices.OfDns(dns);
        foreach (var service in server?.DataplaneServices ?? [])
        {
            yield return service;
        }
    }

    private async Task ServeSecuredAsync(NetworkStream connection, IPAddress client, CancellationToken stopping)
    {
        await using var secured = await AcceptAsync(connection.Socket, client, stopping);
        await _server.ServeAsync(secured, client, stopping);
    }

    private async ValueTask<SslStream> AcceptAsync(Socket socket, IPAddress client, CancellationToken stopping)
    {
        using var deadline = new ResettableTimeout(HandshakeTimeout, TimeProvider.System, stopping);
        var profile = _certificates.Current.Grpc;
        if (profile.Certificate is null)
        {
            // A client that only tests whether the port is open must not make the server sign a leaf.
            if (await socket.ReceiveAsync(new byte[1], SocketFlags.Peek, deadline.Token) == 0)
            {
                throw new OperationCanceledException();
            }

            profile = profile.Showing(
                await (_serverLeaf ?? throw new IOException("tls.grpc has no cert_file and key_file")).ReadAsync(
                    deadline.Token
                )
            );
        }

        using var turns = new HandshakeTurns(client);
        var secured = await profile.AcceptAsync(
            new HandshakeStream(socket, turns),
            [SslApplicationProtocol.Http2],
            deadline.Token
        );
        turns.Succeed();
        return secured;
    }

    private static PortListener ListenerOf(IReadOnlyList<ListenAddress> addresses, ILoggerFactory loggers) =>
        new(
            [.. addresses.Select(HttpInterface.EndPointOf).Distinct()],
            "gRPC",
            ConnectionDescriptors.LimitOf(loggers),
            TimeProvider.System,
            loggers.CreateLogger<GrpcServer>()
        );
}
