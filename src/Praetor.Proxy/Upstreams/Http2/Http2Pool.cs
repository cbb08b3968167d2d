using Praetor.Proxy.Clusters;
using Praetor.Proxy.Reporting;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// Owns the HTTP/2 connections of one proxy. A request takes the oldest connection that accepts a stream. If there is
/// none, the requests for that host wait for the first connection that gets room. The pool meanwhile dials one
/// connection at a time, and the waiting requests share its failure. Any thread may call it.
/// </summary>
/// <remarks>As in <see cref="Http1Pool"/>, the key is the <see cref="Host"/> and not its address.</remarks>
internal sealed class Http2Pool(ProxyLog log, TimeProvider time) : IDisposable
{
    // Never disposed. It has no timer or wait handle, and the connections use its token until they have ended.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _stopping = new();
#pragma warning restore CA2213

    // Guards _hosts and its values. A thread may take the lock of a connection while it holds this one, but not the
    // reverse.
    private readonly Lock _gate = new();
    private readonly Dictionary<Host, HostConnections> _hosts = [];

    /// <summary>Opens a stream, and returns its connection.</summary>
    /// <exception cref="DialException">The host cannot be reached.</exception>
    /// <exception cref="RefusedStreamException">A new connection accepts no stream.</exception>
    /// <exception cref="IOException">A new connection has ended before the host sent its settings.</exception>
    /// <exception cref="FormatException">The headers exceed the host's limit.</exception>
    public ValueTask<Http2Connection> OpenAsync(
        Host host,
        Http2Stream stream,
        Http2RequestHead head,
        CancellationToken cancellationToken
    )
    {
        HostConnections? known;
        Task<Http2Connection> opened;
        bool mustDial;
        lock (_gate)
        {
            if (!_hosts.TryGetValue(host, out known))
            {
                _hosts[host] = known = new();
            }

            // While other requests wait, no connection has room.
            if (!known.Waiting.HasAny && known.TryOpen(stream, head) is { } connection)
            {
                return new(connection);
            }

            var isFirst = !known.Waiting.HasAny;
            opened = known.Waiting.WaitAsync(stream, head, cancellationToken);
            if (isFirst)
            {
                // A connection that has got room since the search has found the queue empty.
                known.Open.ForEach(known.Serve);
            }

            mustDial = !known.IsDialing && known.Waiting.HasAny;
            known.IsDialing |= mustDial;
            ForgetIfUnusedLocked(host, known);
        }

        if (mustDial)
        {
            _ = DialAsync(host, known);
        }

        return new(opened);
    }

    public void Dispose() => _stopping.Cancel();

    /// <summary>
    /// Opens one connection after another, until no request waits. Each connection either takes a request or fails all
    /// requests, so the loop ends. No request awaits this task, because any request may be cancelled.
    /// </summary>
    private async Task DialAsync(Host host, HostConnections known)
    {
        while (AddConnection(host, known) is { } connection)
        {
            _ = RunAsync(host, known, connection);
            await connection.Session.Greeted;
            lock (connection.Gate)
            {
                known.Waiting.MoveTo(connection);
                if (connection.Session is { WasUsed: false, HasRoom: false })
                {
                    connection.Session.Retire();
                    known.Waiting.FailAll(connection.Session.Failure ?? new RefusedStreamException());
                }
            }
        }
    }

    /// <summary>Returns null if no request waits.</summary>
    private Http2Connection? AddConnection(Host host, HostConnections known)
    {
        lock (_gate)
        {
            if (!known.Waiting.HasAny)
            {
                known.IsDialing = false;
                ForgetIfUnusedLocked(host, known);
                return null;
            }

            var connection = new Http2Connection(host, known.Waiting, time);
            known.Open.Add(connection);
            return connection;
        }
    }

    /// <summary>No request awaits this task, because a connection outlives the request that has dialed it.</summary>
    private async Task RunAsync(Host host, HostConnections known, Http2Connection connection)
    {
        try
        {
            await connection.RunAsync(_stopping.Token);
        }
        catch (Exception failure)
        {
            // This is the boundary of a connection. Its streams have failed, and the other connections continue.
            log.Unexpected(failure);
        }

        lock (_gate)
        {
            known.Open.Remove(connection);
            ForgetIfUnusedLocked(host, known);
        }
    }

    private void ForgetIfUnusedLocked(Host host, HostConnections known)
    {
        if (known is { IsDialing: false, Open: [] })
        {
            _hosts.Remove(host);
        }
    }

    private sealed class HostConnections
    {
        /// <summary>The oldest connection comes first.</summary>
        public List<Http2Connection> Open { get; } = [];

        public WaitingRequests Waiting { get; } = new();

        public bool IsDialing { get; set; }

        /// <summary>Returns null if no connection has room.</summary>
        public Http2Connection? TryOpen(Http2Stream stream, Http2RequestHead head)
        {
            foreach (var connection in Open)
            {
                lock (connection.Gate)
                {
                    if (connection.Session.TryOpen(stream, head))
                    {
                        return connection;
                    }
                }
            }

            return null;
        }

        public void Serve(Http2Connection connection)
        {
            lock (connection.Gate)
            {
                Waiting.MoveTo(connection);
            }
        }
    }
}
