using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Configuration;
using Praetor.Dns.Listeners;
using Praetor.Foundation.Loops;
using Praetor.Http.Requests;
using Praetor.Http.Serving;
using Praetor.Platform.Tls;
using Praetor.ServerCalls;
using Praetor.Sockets;

namespace Praetor.Composition;

/// <summary>Runs the DNS, gRPC and HTTP listeners of an <see cref="AgentNode"/>.</summary>
internal sealed partial class NodeInterfaces(
    LocalAgent agent,
    IAgentRole role,
    IServerLink dnsLink,
    AgentCertificates certificates,
    AccessLogs access,
    ILoggerFactory loggers
) : IAsyncDisposable
{
    // How long running requests may take to finish at shutdown. Blocking queries return immediately.
    private static readonly TimeSpan DrainMax = TimeSpan.FromSeconds(5);

    private readonly ILogger _logger = loggers.CreateLogger<NodeInterfaces>();

    // The configuration at startup, because a reload does not change ports.
    private readonly AgentConfig _config = agent.Config;
    private GrpcPorts? _grpc;
    private HttpServer? _http;

    // Guards the settings of DNS, which a reload and a change of a token may replace at the same time.
    private readonly Lock _dnsGate = new();
    private DnsServer? _dns;

    /// <summary>Binds and closes each port that <see cref="StartAsync"/> will need.</summary>
    /// <exception cref="StartException">An address is in use, or does not belong to this host.</exception>
    public static void RequireFreePorts(AddressesConfig addresses)
    {
        RequireFree("DNS", addresses.Dns, SocketType.Dgram);
        RequireFree("DNS", addresses.Dns, SocketType.Stream);
        RequireFree("HTTP", addresses.Http.Concat(addresses.Https), SocketType.Stream);
        RequireFree("gRPC", addresses.Grpc.Concat(addresses.GrpcTls), SocketType.Stream);

        static void RequireFree(string name, IEnumerable<ListenAddress> listeners, SocketType type)
        {
            foreach (var address in listeners.Select(static it => it.EndPoint).OfType<IPEndPoint>())
            {
                try
                {
                    ListenSockets.Bind(address, type).Dispose();
                }
                catch (SocketException failure)
                {
                    throw new StartException($"{name} cannot listen on {address}: {failure.Message}");
                }
            }
        }
    }

    public async ValueTask StartAsync(
        ProcessControl control,
        ProcessView view,
        Background background,
        CancellationToken stopping
    )
    {
        _grpc = new GrpcPorts(agent, role, StartDns(background).RespondAsync, certificates, loggers);
        _grpc.Start(background, stopping);
        var api = new ApiAgent(agent, control, view, role.Snapshots) { Proxies = _grpc.Xds.Proxies };
        _http = HttpInterface.Create(_config, api, role.Queue, certificates, access, loggers);
        await _http.StartAsync(stopping);
        UnixSockets.SetAccess(_config.Addresses);
    }

    /// <summary>Applies a reloaded configuration. Thread-safe.</summary>
    public void Apply(AgentConfig config)
    {
        _grpc?.Apply(config);
        ConfigureDns();
        _http?.LimitConnections(config.Limits.HttpMaxConnectionsPerClient);
    }

    /// <summary>Clears the agent's cache and the configuration kept for disconnected proxies. Thread-safe.</summary>
    public void DropCaches()
    {
        agent.Cache.Clear();
        _grpc?.Xds.DropCaches();
    }

    /// <summary>Stops accepting DNS and HTTP requests, and lets running requests finish.</summary>
    public async ValueTask StopAsync()
    {
        if (_dns is not null)
        {
            await _dns.StopAsync();
        }

        if (_http is not null)
        {
            using var drained = new CancellationTokenSource(DrainMax);
            await _http.StopAsync(drained.Token);
        }
    }

    /// <summary>Call this only after the agent's loops have exited.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_http is not null)
        {
            await _http.DisposeAsync();
        }

        _grpc?.Dispose();
        await (_dns?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private DnsServer StartDns(Background background)
    {
        _dns = DnsInterface.Create(_config, agent.TokenStore.DnsToken, dnsLink, loggers, agent.Telemetry);
        agent.TokenStore.Changed += ConfigureDns;
        // Apply the settings again, in case the token changed before the event handler was added.
        ConfigureDns();
        _dns.Start(background);
        foreach (var address in _dns.BoundAddresses)
        {
            LogDnsStarted(_logger, address, "udp");
            LogDnsStarted(_logger, address, "tcp");
        }

        return _dns;
    }

    private void ConfigureDns()
    {
        lock (_dnsGate)
        {
            _dns?.Apply(DnsInterface.Settings(agent.Config, agent.TokenStore.DnsToken));
        }
    }

    [LoggerMessage(LogLevel.Information, "Started DNS server: address={Address} network={Network}")]
    private static partial void LogDnsStarted(ILogger logger, IPEndPoint address, string network);
}
