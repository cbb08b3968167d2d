using System.Net;
using Praetor.Proxy.Http;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// A connection that a listener has accepted. The task that serves it fills it in; any thread may have it judged again,
/// or close it.
/// </summary>
// Other threads cancel the sources at any time, and they have no timer and no handle.
#pragma warning disable CA1001
internal sealed class Downstream(Connection connection, EndPoint listener)
#pragma warning restore CA1001
{
    private readonly CancellationTokenSource _closed = new();
    private readonly CancellationTokenSource _retired = new();

    // Guards _calls, and the writes of _chain.
    private readonly Lock _gate = new();
    private readonly HashSet<HttpCall> _calls = [];
    private volatile FilterChainTable? _chain;

    public Connection Connection => connection;

    /// <summary>The address of the listener that has accepted it.</summary>
    public EndPoint Listener => listener;

    public EndPoint? Remote { get; } = connection.Socket.RemoteEndPoint;

    /// <summary>The address that the client has dialled, if the connection was redirected from there.</summary>
    public IPEndPoint? RedirectedFrom { get; set; }

    /// <summary>The address that the client has dialled.</summary>
    public EndPoint? Destination => RedirectedFrom ?? Local;

    /// <summary>
    /// The SNI in lower case; empty if the hello has none; null without TLS, or if the listener does not look.
    /// </summary>
    public string? ServerName { get; set; }

    /// <inheritdoc cref="ListenerTable.IsInbound"/>
    public bool IsInbound { get; set; }

    /// <summary>Whether an HTTP/1.1 request has upgraded the whole connection to a WebSocket.</summary>
    public bool IsTunnel { get; set; }

    public DownstreamIdentity Identity { get; set; } = DownstreamIdentity.Anonymous;

    /// <summary>The newest chain that it fits; null before the handshake has ended.</summary>
    public FilterChainTable? Chain => _chain;

    /// <summary>The value of <c>x-forwarded-client-cert</c>, and the chain for which it was computed.</summary>
    public Tuple<FilterChainTable, string>? CallerHeader { get; set; }

    /// <summary>Why the proxy has closed it; null if it has not.</summary>
    public string? CloseReason { get; private set; }

    public CancellationToken Closed => _closed.Token;

    /// <summary>Cancelled when a connection with HTTP is to end after its open requests.</summary>
    public CancellationToken Retired => _retired.Token;

    /// <summary>The task that serves it.</summary>
    public Task Served { get; set; } = Task.CompletedTask;

    private EndPoint? Local { get; } = connection.Socket.LocalEndPoint;

    public void Close(string reason)
    {
        CloseReason ??= reason;
        connection.Abort();
        _closed.Cancel();
    }

    public void Retire() => _retired.Cancel();

    /// <summary>
    /// Moves it to its chain in the listener that is in force, and ends the requests which that chain denies. Returns
    /// why the whole connection may not go on, or null.
    /// </summary>
    /// <param name="listeners">
    /// Read under the lock, so that of two calls at once the later one has the newer listener.
    /// </param>
    /// <param name="first">The chain of its handshake, at the first call; else null.</param>
    public string? Reauthorize(Resources.ProxyTables listeners, FilterChainTable? first = null)
    {
        lock (_gate)
        {
            if ((_chain ??= first) is not { } before)
            {
                return null;
            }

            var chain = listeners.Listeners.GetValueOrDefault(listener)?.ChainOf(Destination, ServerName, Remote);
            if (
                chain is not null
                && (chain.Http is null, chain.Tls?.OwnUri) == (before.Http is null, before.Tls?.OwnUri)
            )
            {
                // The intentions for a peer go with its roots, so the default would decide from now on.
                if (before.Tls?.HasDomainOf(Identity) == true && chain.Tls?.HasDomainOf(Identity) == false)
                {
                    return "the service is no longer exported to the client's cluster";
                }

                _chain = chain;
                foreach (var call in _calls)
                {
                    call.Reauthorize(chain);
                }

                return chain.DenialOf(Identity);
            }

            // Without a chain of its kind, no later deny could reach it. A connection of the application itself has
            // none to expect.
            if (before.IsGuarded || chain?.IsGuarded == true || (first is not null && chain is null))
            {
                return "its listener was removed, or the listener's protocol or TLS settings changed";
            }
        }

        Retire();
        return null;
    }

    /// <summary>Has later changes of the intentions reach a request, until <see cref="Forget"/>.</summary>
    /// <param name="authorizedBy">The chain whose filters have let it pass.</param>
    public void Watch(HttpCall call, FilterChainTable authorizedBy)
    {
        lock (_gate)
        {
            _calls.Add(call);
            if (_chain is { } newest && newest != authorizedBy)
            {
                call.Reauthorize(newest);
            }
        }
    }

    public void Forget(HttpCall call)
    {
        lock (_gate)
        {
            _calls.Remove(call);
        }
    }
}
