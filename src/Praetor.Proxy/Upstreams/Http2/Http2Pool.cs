using Praetor.Proxy.Clusters;
using Praetor.Proxy.Reporting;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// Owns the HTTP/2 connections of one proxy. A request takes the oldest connection that accepts a stream. If there is
/// none, all requests for that host wait for one dial, and share its failure. Any thread may call it.
/// </summary>
/// <remarks>As in <see cref="Http1Pool"/>, the key is the <see cref="Host"/> and not its address.</remarks>
internal sealed class Http2Pool(ProxyLog log, TimeProvider time) : IDisposable
{
    // A host may leave a new connection unanswered, while an older connection accepts streams again.
    private static readonly TimeSpan ChoiceInterval = TimeSpan.FromMilliseconds(100);

    // Never disposed. It has no timer or wait handle, and the connections use its token until they have ended.
#pragma warning disable CA2213
    private readonly CancellationTokenSource _stopping = new();
#pragma warning restore CA2213

    // Guards _connections. A thread may take the lock of a connection while it holds this one, but not the reverse.
    private readonly Lock _gate = new();
    private readonly Dictionary<Host, List<Http2Connection>> _connections = [];

    /// <summary>Opens a stream, and returns its connection.</summary>
    /// <exception cref="DialException">The host cannot be reached.</exception>
    /// <exception cref="RefusedStreamException">A new connection accepts no stream.</exception>
    /// <exception cref="IOException">A new connection has ended before the host sent its settings.</exception>
    /// <exception cref="FormatException">The headers exceed the host's limit.</exception>
    public async ValueTask<Http2Connection> OpenAsync(
        Host host,
        Http2Stream stream,
        Http2RequestHead head,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var (connection, choice) = Choose(host, stream, head);
            if (choice == Choice.Opened)
            {
                return connection;
            }

            if (choice == Choice.MustDial)
            {
                _ = RunAsync(host, connection);
            }

            await connection
                .Session.Greeted.WaitAsync(ChoiceInterval, time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            lock (connection.Gate)
            {
                // The caller must reset a stream that has been opened, even if its request is cancelled.
                if (connection.Session.EndWait(stream))
                {
                    return connection;
                }

                cancellationToken.ThrowIfCancellationRequested();
                if (connection.Session.TryOpen(stream, head))
                {
                    return connection;
                }

                // The request dials again only if other requests have filled the connection, so the loop ends.
                if (connection.Session is { Greeted.IsCompleted: true, WasUsed: false })
                {
                    connection.Session.Retire();
                    throw connection.Session.Failure ?? new RefusedStreamException();
                }
            }
        }
    }

    public void Dispose() => _stopping.Cancel();

    private (Http2Connection, Choice) Choose(Host host, Http2Stream stream, Http2RequestHead head)
    {
        lock (_gate)
        {
            if (!_connections.TryGetValue(host, out var connections))
            {
                _connections[host] = connections = [];
            }

            foreach (var connection in connections)
            {
                lock (connection.Gate)
                {
                    if (connection.Session.TryOpen(stream, head))
                    {
                        return (connection, Choice.Opened);
                    }

                    // Only the newest connection can be in this state.
                    if (!connection.Session.Greeted.IsCompleted)
                    {
                        connection.Session.BeginWait(stream, head);
                        return (connection, Choice.MustWait);
                    }
                }
            }

            var added = new Http2Connection(host, time);
            added.Session.BeginWait(stream, head);
            connections.Add(added);
            return (added, Choice.MustDial);
        }
    }

    /// <summary>No request awaits this task, because a connection outlives the request that has dialed it.</summary>
    private async Task RunAsync(Host host, Http2Connection connection)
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
            if (_connections[host].Remove(connection) && _connections[host].Count == 0)
            {
                _connections.Remove(host);
            }
        }
    }

    private enum Choice
    {
        Opened,
        MustWait,
        MustDial,
    }
}
