using Praetor.Proxy.Clusters;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams;

/// <summary>
/// Owns the idle HTTP/1.1 connections of one proxy. It closes a connection as soon as the upstream closes it or sends
/// anything on it. Any thread may call it.
/// </summary>
/// <remarks>
/// The key is the <see cref="Host"/> and not its address, so a connection that was verified for one cluster never
/// serves another cluster.
/// </remarks>
internal sealed class Http1Pool : IDisposable
{
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(5);

    private readonly TimeProvider _time;
    private readonly ITimer _sweep;

    // Guards the fields below. The timer runs while the dictionary has an entry. Each list begins with its oldest
    // connection.
    private readonly Lock _gate = new();
    private readonly Dictionary<Host, LinkedList<Idle>> _idle = [];
    private bool _isDisposed;

    public Http1Pool(TimeProvider time)
    {
        _time = time;
        _sweep = time.CreateTimer(_ => Sweep(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// Removes the connection that was used last, so that unneeded ones expire. Null if there is none.
    /// </summary>
    public Http1Connection? Take(Host host)
    {
        lock (_gate)
        {
            var node = _idle.GetValueOrDefault(host)?.Last;
            node?.List?.Remove(node);
            return node?.Value.Connection;
        }
    }

    /// <summary>Takes over a connection whose last response is complete.</summary>
    public void Return(Host host, Http1Connection connection)
    {
        var node = new LinkedListNode<Idle>(new(connection, _time.GetTimestamp()));
        connection.IdleRead = WatchAsync(node);
        if (!TryAdd(host, node))
        {
            connection.Dispose();
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
        }

        Sweep();
        _sweep.Dispose();
    }

    /// <summary>
    /// Waits for the next bytes. Normally they are the response to the next request, so the check costs no system call.
    /// </summary>
    private async Task<bool> WatchAsync(LinkedListNode<Idle> node)
    {
        try
        {
            return await node.Value.Connection.ReceiveAsync();
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            // A reset means the same as a close here.
            return false;
        }
        finally
        {
            if (Retire(node))
            {
                node.Value.Connection.Dispose();
            }
        }
    }

    private bool TryAdd(Host host, LinkedListNode<Idle> node)
    {
        lock (_gate)
        {
            if (_isDisposed || node.Value.IsRetired)
            {
                return false;
            }

            if (_idle.Count == 0)
            {
                _sweep.Change(SweepInterval, SweepInterval);
            }

            if (!_idle.TryGetValue(host, out var list))
            {
                _idle[host] = list = new();
            }

            list.AddLast(node);
            return true;
        }
    }

    /// <summary>Keeps a connection out of the pool from now on. Returns whether it was in the pool.</summary>
    private bool Retire(LinkedListNode<Idle> node)
    {
        lock (_gate)
        {
            var list = node.List;
            list?.Remove(node);
            node.ValueRef.IsRetired = true;
            return list is not null;
        }
    }

    private void Sweep()
    {
        List<Http1Connection> expired = [];
        lock (_gate)
        {
            foreach (var (host, list) in _idle)
            {
                while (list.First?.Value is { } oldest && (_isDisposed || HasExpired(oldest)))
                {
                    expired.Add(oldest.Connection);
                    list.RemoveFirst();
                }

                if (list.Count == 0)
                {
                    _idle.Remove(host);
                }
            }

            if (_idle.Count == 0)
            {
                _sweep.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            }
        }

        expired.ForEach(static it => it.Dispose());
    }

    private bool HasExpired(Idle idle) => _time.GetElapsedTime(idle.Since) > UpstreamClient.IdleTimeMax - SweepInterval;

    private record struct Idle(Http1Connection Connection, long Since, bool IsRetired = false);
}
