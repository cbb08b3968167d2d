using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Model.Proxies;
using Praetor.Proxy.Http;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Sources;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy;

/// <summary>
/// Runs one sidecar or gateway, and owns its configuration source, tables, ports and connections. When the listeners
/// change, it opens and closes ports to match them, and authorizes the open connections again.
/// </summary>
internal sealed class RunningProxy : IDisposable
{
    // Polling also sees a file that was replaced through a symbolic link or a mount, which inotify would miss.
    private static readonly TimeSpan SecretInterval = TimeSpan.FromSeconds(2);

    private readonly ProxySource _source;
    private readonly ProxyServices _services;
    private readonly ProxyLog _log;
    private readonly UpstreamClient _client;
    private readonly RequestHandler _requests;
    private readonly ConnectionHandler _handler;

    // Only FollowListenersAsync changes this dictionary.
    private readonly ConcurrentDictionary<EndPoint, ListeningPort> _ports = [];
    private volatile bool _isDraining;

    /// <param name="spans">Creates the spans of requests; null if tracing is off.</param>
    public RunningProxy(
        ProxySource source,
        ProxyServices services,
        HttpServers servers,
        DescriptorLimit descriptors,
        ActivitySource? spans = null
    )
    {
        (_source, _services, _log) = (source, services, new ProxyLog(source.Id, services.Logger, services.Time));
        (Tables, Connections) = (new ProxyTables(services, _log), new AcceptedConnections(descriptors, _log));
        var reports = new TrafficReports(source.Service, source.Calls, services, _log);
        _client = new UpstreamClient(_log, services.Time);
        _requests = new RequestHandler(Tables, reports, _client, servers.Budget, services.Time) { Spans = spans };
        _handler = new ConnectionHandler(Tables, reports, _requests, servers, services.Time);
        source.Calls?.ListenError = FindListenError;
        source.Calls?.Certificate = FindFirstToExpire;
    }

    public string Id => _source.Id;

    public ProxyTables Tables { get; }

    public AcceptedConnections Connections { get; }

    public IEnumerable<ListeningPort> Ports => _ports.Values;

    public void Start(Background loops, CancellationToken stopping)
    {
        loops.Run($"source of {Id}", token => _source.RunAsync(Tables, _log, _services.Time, token), stopping);
        loops.Run($"listeners of {Id}", token => FollowListenersAsync(loops, token), stopping);
    }

    /// <summary>
    /// Stops opening ports, and tells HTTP/1.1 clients to reconnect. Configuration updates still apply.
    /// </summary>
    public void Drain()
    {
        _isDraining = true;
        _requests.Drain();
    }

    /// <summary>Returns why the proxy is not ready for traffic, or null if it is ready.</summary>
    public string? Validate()
    {
        if (_isDraining)
        {
            return $"{Id} is draining";
        }

        if (!Tables.HasListeners)
        {
            return $"{Id} has no listeners from its agent yet";
        }

        if (Tables.Held.FirstOrDefault(static it => it.Value.Fault is not null) is { Value.Fault: { } fault } rejected)
        {
            return $"{Id} has rejected {rejected.Key.Name}: {fault}";
        }

        if (Tables.Listeners.Keys.FirstOrDefault(it => _ports.GetValueOrDefault(it)?.IsOpen != true) is { } closed)
        {
            return $"{Id} does not listen on {closed} yet";
        }

        return null;
    }

    public void Dispose() => _client.Dispose();

    private GatewayCertificate? FindFirstToExpire() =>
        Tables.Secrets.Values.Select(static it => it.Validity).MinBy(static it => it?.NotAfter);

    private string FindListenError() =>
        Ports
            .Select(static it => it.BindError)
            .Concat(Tables.Secrets.Values.Where(static it => it.Certificate is null).Select(static it => it.Fault))
            .Max(StringComparer.Ordinal)
        ?? "";

    private async Task FollowListenersAsync(Background loops, CancellationToken stopping)
    {
        IReadOnlyDictionary<EndPoint, ListenerTable>? known = null;
        while (true)
        {
            var changed = Tables.Changed;
            var hasNewSecrets = ReloadSecrets();
            if (Tables.Listeners is var listeners && (listeners != known || hasNewSecrets))
            {
                known = listeners;
                MatchPorts(listeners, loops, stopping);
                ReauthorizeConnections();
            }

            var timeout = Tables.Secrets.Count > 0 ? SecretInterval : Timeout.InfiniteTimeSpan;
            await changed
                .WaitAsync(timeout, _services.Time, stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stopping.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Returns whether a certificate or its fault has changed.</summary>
    private bool ReloadSecrets()
    {
        var changed = Tables.Secrets.Values.Where(static it => it.Reload()).ToList();
        foreach (var secret in changed)
        {
            _source.Calls?.Wake();
            if (secret.Fault is { Length: > 0 } fault)
            {
                _log.Failed(
                    "certificate",
                    secret.Certificate is null ? fault : $"{fault}. The old certificate stays in use"
                );
            }
        }

        return changed.Count > 0;
    }

    private void MatchPorts(
        IReadOnlyDictionary<EndPoint, ListenerTable> listeners,
        Background loops,
        CancellationToken stopping
    )
    {
        foreach (
            var (address, port) in _ports.Where(it =>
                listeners.GetValueOrDefault(it.Key)?.SocketMode != it.Value.Mode
                || IsDualStack(it.Key) != it.Value.IsDualStack
            )
        )
        {
            port.Close();
            _ports.TryRemove(address, out _);
        }

        foreach (var (address, listener) in listeners.Where(it => !_ports.ContainsKey(it.Key) && MayOpen(it.Value)))
        {
            var port = new ListeningPort(
                _source.Owner,
                address,
                listener.SocketMode,
                socket => Connections.Begin(socket, address, _handler.ServeAsync),
                _log,
                _services.Time
            )
            {
                IsDualStack = IsDualStack(address),
                BindErrorChanged = () => _source.Calls?.Wake(),
            };
            _ports[address] = port;
            loops.Run($"port {address}", port.RunAsync, stopping);
        }

        // An open port would pass its health check although every handshake fails.
        bool MayOpen(ListenerTable listener) =>
            !_isDraining
            && listener.SecretNames.All(it => Tables.Secrets.GetValueOrDefault(it)?.Certificate is not null);

        // As in Envoy, a proxy may have a listener for each address family on the same port.
        bool IsDualStack(EndPoint address) =>
            address is not IPEndPoint own
            || !own.Address.IsUnspecified()
            || !listeners
                .Keys.OfType<IPEndPoint>()
                .Any(it => it.Port == own.Port && it.AddressFamily != own.AddressFamily);
    }

    private void ReauthorizeConnections()
    {
        foreach (var connection in Connections.All)
        {
            if (connection.Reauthorize(Tables) is { } reason)
            {
                _log.Failed("closed", $"closed an open connection to {connection.Listener}: {reason}");
                connection.Close(reason);
            }
        }
    }
}
