using System.Threading.Channels;
using Praetor.Foundation.Limits;

namespace Praetor.Xds.Delta;

/// <summary>
/// Balances the catalog's proxies across the servers. Each server accepts its share plus 10%, and gradually closes
/// excess streams so that their proxies reconnect to another server. Thread-safe.
/// </summary>
/// <param name="count">
/// Counts the catalog's proxies and gateways, and the live servers. Each call reads all service names.
/// </param>
/// <param name="metrics">Counts the drained streams.</param>
/// <param name="time">The clock.</param>
internal sealed class SessionLimit(Func<(int Proxies, int Servers)> count, XdsMetrics metrics, TimeProvider time)
{
    // As in Consul, a server drains one stream per second, plus one for every 256 proxies above 512.
    private const int DrainsPerSecondMax = 10;

    private static readonly TimeSpan DrainInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CountInterval = TimeSpan.FromSeconds(3);

    // Rejected proxies retry immediately, so the rate of recounts is limited.
    private readonly TokenBucket _counts = new(perSecond: 20, burst: 10, time);

    private readonly Channel<bool> _opened = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, List<Session>> _byProxy = new(StringComparer.Ordinal);
    private int _open;
    private int _proxies;
    private int _limit;

    /// <summary>The maximum number of streams on this server. It is 0 until the first stream opens.</summary>
    public int Limit => Volatile.Read(ref _limit);

    /// <summary>Opens a session for a stream. Returns null if the server has reached its limit.</summary>
    /// <param name="proxy">
    /// Identifies the proxy. At the limit, a proxy's first stream can displace a duplicate stream of another proxy.
    /// </param>
    /// <param name="wake">Called when the session is drained.</param>
    public Session? TryOpen(string proxy, Action wake)
    {
        if (Volatile.Read(ref _open) >= Limit && _counts.TryTake())
        {
            Count();
        }

        var session = new Session(this, proxy, wake);
        Session? displaced = null;
        lock (_gate)
        {
            if (_open >= _limit && (displaced = DisplaceLocked(session)) is null)
            {
                return null;
            }

            _byProxy.TryAdd(proxy, []);
            _byProxy[proxy].Add(session);
            _open++;
        }

        Drain(displaced);
        _opened.Writer.TryWrite(true);
        return session;
    }

    /// <summary>Drains excess streams until it is cancelled. It sleeps while no stream is open.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (await _opened.Reader.ReadAsync(stopping))
        {
            var isDraining = false;
            while (Volatile.Read(ref _open) > 0)
            {
                await Task.Delay(isDraining ? DrainInterval : CountInterval, time, stopping);
                Count();
                isDraining = DrainSome();
            }
        }
    }

    private void Count()
    {
        var (proxies, servers) = count();
        lock (_gate)
        {
            (_proxies, _limit) = (proxies, (int)Math.Max(1, Math.Ceiling(proxies * 1.1m / Math.Max(servers, 1))));
        }
    }

    private bool DrainSome()
    {
        var drained = new List<Session>();
        lock (_gate)
        {
            var rate = Math.Clamp(1 + ((_proxies - 512) / 256), 1, DrainsPerSecondMax);
            while (_open > _limit && drained.Count < rate && NextToEndLocked() is { } next)
            {
                RemoveLocked(next);
                drained.Add(next);
            }
        }

        drained.ForEach(Drain);
        return drained.Count > 0;
    }

    /// <summary>
    /// Makes room for a proxy's first stream by removing the oldest stream of a proxy that has several streams. Returns
    /// the removed session, or null.
    /// </summary>
    private Session? DisplaceLocked(Session newcomer)
    {
        if (
            _byProxy.ContainsKey(newcomer.Proxy)
            || NextToEndLocked() is not { } next
            || _byProxy[next.Proxy].Count == 1
        )
        {
            return null;
        }

        RemoveLocked(next);
        return next;
    }

    /// <summary>
    /// The oldest stream of the proxy with the most streams. A proxy that has reconnected uses its newest stream.
    /// </summary>
    private Session? NextToEndLocked() => _byProxy.Values.MaxBy(static streams => streams.Count)?[0];

    private void RemoveLocked(Session session)
    {
        if (_byProxy.TryGetValue(session.Proxy, out var streams) && streams.Remove(session))
        {
            _open--;
            if (streams.Count == 0)
            {
                _byProxy.Remove(session.Proxy);
            }
        }
    }

    private void Drain(Session? session)
    {
        if (session is not null)
        {
            metrics.Drained();
            session.Drain();
        }
    }

    /// <summary>Holds one stream's slot until it is disposed or drained.</summary>
    internal sealed class Session(SessionLimit limit, string proxy, Action wake) : IDisposable
    {
        private volatile bool _isDrained;

        public string Proxy => proxy;

        public bool IsDrained => _isDrained;

        public void Drain()
        {
            _isDrained = true;
            wake();
        }

        public void Dispose()
        {
            lock (limit._gate)
            {
                limit.RemoveLocked(this);
            }
        }
    }
}
