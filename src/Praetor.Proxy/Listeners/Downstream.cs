using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.Proxy.Http;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// A connection that a listener has accepted. The task that serves it sets its properties. Any thread may reauthorize
/// or close it.
/// </summary>
// The token sources are never disposed. Other threads may cancel them at any time, and they have no timer or handle.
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

    public EndPoint? Remote { get; } =
        (connection.Socket.RemoteEndPoint as IPEndPoint)?.Unmap() ?? connection.Socket.RemoteEndPoint;

    /// <summary>The address that the client has dialled, if the connection was redirected from there.</summary>
    public IPEndPoint? RedirectedFrom { get; set; }

    /// <summary>The address that the client has dialled.</summary>
    public EndPoint? Destination => RedirectedFrom ?? Local;

    /// <summary>
    /// The SNI in lower case, or empty if the ClientHello has none. Null without TLS, or if the listener does not
    /// inspect TLS.
    /// </summary>
    public string? ServerName { get; set; }

    /// <summary>Whether the client has begun a TLS handshake with the proxy.</summary>
    public bool HasSentHello { get; set; }

    /// <summary>Whether the client has sent an HTTP request.</summary>
    public bool HasSentRequest { get; set; }

    /// <summary>The SNI if none of the listener's certificates covers it, and otherwise null.</summary>
    public string? UncoveredName { get; set; }

    /// <inheritdoc cref="ListenerTable.IsInbound"/>
    public bool IsInbound { get; set; }

    /// <summary>Whether an HTTP/1.1 request has upgraded the whole connection to a WebSocket.</summary>
    public bool IsTunnel { get; set; }

    public DownstreamIdentity Identity { get; set; } = DownstreamIdentity.Anonymous;

    /// <summary>The newest matching filter chain; null until the handshake has completed.</summary>
    public FilterChainTable? Chain => _chain;

    /// <summary>The value of <c>x-forwarded-client-cert</c>, and the chain for which it was computed.</summary>
    public Tuple<FilterChainTable, string>? CallerHeader { get; set; }

    /// <summary>The memory that it holds. Null unless it carries HTTP.</summary>
    public ConnectionCharge? Charge { get; set; }

    /// <summary>Why the proxy has closed it; null if it has not.</summary>
    public string? CloseReason { get; private set; }

    public CancellationToken Closed => _closed.Token;

    /// <summary>Cancelled when an HTTP connection must close after its open requests.</summary>
    public CancellationToken Retired => _retired.Token;

    /// <summary>The task that serves it.</summary>
    public Task Served { get; set; } = Task.CompletedTask;

    private EndPoint? Local { get; } =
        (connection.Socket.LocalEndPoint as IPEndPoint)?.Unmap() ?? connection.Socket.LocalEndPoint;

    public void Close(string reason)
    {
        CloseReason ??= reason;
        connection.Abort();
        _closed.Cancel();
    }

    public void Retire() => _retired.Cancel();

    /// <summary>
    /// Moves the connection to its chain in the current listener, and aborts the requests that this chain denies.
    /// Returns why the whole connection must close, or null.
    /// </summary>
    /// <param name="listeners">
    /// Read under the lock, so that the later of two concurrent calls sees the newer listener.
    /// </param>
    /// <param name="first">On the first call, the chain that performed the handshake; otherwise null.</param>
    public string? Reauthorize(Resources.ProxyTables listeners, FilterChainTable? first = null)
    {
        lock (_gate)
        {
            if ((_chain ??= first) is not { } before)
            {
                return null;
            }

            var chain = listeners.Listeners.GetValueOrDefault(listener)?.FindChain(Destination, ServerName, Remote);
            if (
                chain is not null
                && (chain.Http is null, chain.Tls?.OwnUri) == (before.Http is null, before.Tls?.OwnUri)
            )
            {
                // A peer's intentions are removed together with its root certificates, so the default policy would
                // otherwise apply to this client.
                if (before.Tls?.IsInTrustedDomain(Identity) == true && chain.Tls?.IsInTrustedDomain(Identity) == false)
                {
                    return "the service is no longer exported to the client's cluster";
                }

                _chain = chain;
                foreach (var call in _calls)
                {
                    call.Reauthorize(chain);
                }

                return chain.Authorize(Identity);
            }

            // Without a compatible chain, later intentions could not deny this connection, so a guarded connection must
            // close. No intentions apply to the application's own connections.
            if (before.IsGuarded || chain?.IsGuarded == true || (first is not null && chain is null))
            {
                return "its listener was removed, or the listener's protocol or TLS settings changed";
            }
        }

        Retire();
        return null;
    }

    /// <summary>
    /// Applies later changes of the intentions to a running request, until <see cref="Forget"/> is called.
    /// </summary>
    /// <param name="authorizedBy">The chain whose filters have allowed the request.</param>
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

    /// <summary>The requests that are being forwarded.</summary>
    public List<HttpCall> ListCalls()
    {
        lock (_gate)
        {
            return [.. _calls];
        }
    }

    /// <summary>Aborts a request to free its memory. Returns false if it has ended, or has been shed before.</summary>
    public bool TryShed(HttpCall call, long bytes)
    {
        lock (_gate)
        {
            if (!_calls.Contains(call) || call.ShedBytes > 0)
            {
                return false;
            }

            call.Shed(bytes);
            return true;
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
