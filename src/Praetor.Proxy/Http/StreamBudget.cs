using System.Collections.Concurrent;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy.Http;

/// <summary>
/// Keeps the <see cref="ConnectionBudget"/> from closing an HTTP/2 connection, which may carry the calls of many
/// clients. Thread-safe.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>Above seven eighths of the limit, costly connections get no new streams.</item>
/// <item>Above the limit, or after a second of refusals, the streams that buffer the most bytes are reset.</item>
/// <item>If that is not enough, the newest streams of the costliest connection are reset.</item>
/// <item>The budget closes a connection only if resets cannot free its memory.</item>
/// </list>
/// </remarks>
internal sealed class StreamBudget
{
    /// <summary>What a stream costs once it is admitted, in addition to Kestrel's objects.</summary>
    public const int AdmissionBytes = MemoryCosts.ProxiedRequest - MemoryCosts.Http2Stream;

    // A cheaper connection is always admitted, so that the clients that came first cannot lock out all others.
    private const int CostlyConnectionBytes = 256 * 1024;

    // A stream that costs less has hardly any bytes waiting, even with an HTTP/1.1 connection to its upstream.
    private const int CostlyStreamBytes = 96 * 1024;

    // The bytes of a body are charged twice while they are in Kestrel; see MeteredPool.
    private const int Copies = 2;

    // A burst passes within this time. Streams that hold the memory for longer have stalled.
    private static readonly TimeSpan RefusalTimeMax = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<Downstream, Http2Meter> _connections = [];
    private readonly TimeProvider _time;

    // The estimated bytes of the streams that have been reset, and whose handlers are still running.
    private long _freeing;

    // Lets one thread at a time choose streams. Its holder takes the lock of a Downstream, but not the reverse.
    private readonly Lock _gate = new();
    private long _refusingSince;
    private volatile bool _isRefusing;

    /// <param name="getLimit">Returns the bytes that all HTTP connections may hold.</param>
    public StreamBudget(Func<long> getLimit, TimeProvider time)
    {
        _time = time;
        Connections = new ConnectionBudget(getLimit, time) { TryRelieve = TryRelieve };
    }

    public ConnectionBudget Connections { get; }

    private long Remaining => Connections.Held - Volatile.Read(ref _freeing);

    // A stream keeps growing until its handler has noticed the reset.
    private bool IsRecovering => Volatile.Read(ref _freeing) > 0 && Remaining <= Connections.Limit / 8 * 9;

    public void Add(Downstream downstream, Http2Meter meter) => _connections[downstream] = meter;

    public void Remove(Downstream downstream) => _connections.TryRemove(downstream, out _);

    /// <summary>Returns false if a new stream of the connection must be refused.</summary>
    public bool TryAdmit(ConnectionCharge connection)
    {
        if (Connections.Held <= Connections.Limit / 8 * 7)
        {
            if (_isRefusing)
            {
                _isRefusing = false;
            }

            return true;
        }

        if (connection.Bytes < CostlyConnectionBytes)
        {
            return true;
        }

        lock (_gate)
        {
            if (!_isRefusing)
            {
                _refusingSince = _time.GetTimestamp();
                _isRefusing = true;
            }
            else if (_time.GetElapsedTime(_refusingSince) >= RefusalTimeMax)
            {
                _refusingSince = _time.GetTimestamp();
                ResetCostliestLocked([.. _connections.SelectMany(ListStreams)]);
            }
        }

        return false;
    }

    /// <summary>Reports that the handler of a stream has freed its memory. Call it after <see cref="Downstream.Forget"/>.</summary>
    public void End(HttpCall call)
    {
        if (call.ShedBytes > 0)
        {
            Interlocked.Add(ref _freeing, -call.ShedBytes);
        }
    }

    private bool TryRelieve()
    {
        if (IsRecovering)
        {
            return true;
        }

        lock (_gate)
        {
            var limit = Connections.Limit;
            if (IsRecovering || Connections.Held <= limit)
            {
                return true;
            }

            var costliest = _connections
                .Select(static it => (it.Key, Bytes: it.Key.Charge is { IsClosed: false } charge ? charge.Bytes : 0))
                .DefaultIfEmpty()
                .MaxBy(static it => it.Bytes);
            if (costliest.Bytes < CostlyConnectionBytes)
            {
                return false;
            }

            // The memory of a connection can also be in its headers, or in streams that have closed.
            List<OpenStream> streams = [.. _connections.SelectMany(ListStreams)];
            var own = streams.FindAll(it => it.Call.Downstream == costliest.Key);
            if (own.Sum(static it => it.Bytes) < Math.Min(costliest.Bytes / 2, limit / 16))
            {
                return false;
            }

            ResetCostliestLocked(streams);
            ResetLocked(own.OrderBy(static it => it.Call.Duration), target: limit / 16 * 15);
            return Remaining <= limit / 8 * 9;
        }
    }

    /// <summary>The target is below the level at which streams are refused, so that other clients get room.</summary>
    private void ResetCostliestLocked(List<OpenStream> streams) =>
        ResetLocked(
            streams.Where(static it => it.Bytes >= CostlyStreamBytes).OrderByDescending(static it => it.Bytes),
            target: Connections.Limit / 4 * 3
        );

    private void ResetLocked(IEnumerable<OpenStream> streams, long target)
    {
        foreach (var (call, bytes) in streams.TakeWhile(_ => Remaining > target))
        {
            // Count first, because the handler may end at once on another thread.
            Interlocked.Add(ref _freeing, bytes);
            if (!call.Downstream.TryShed(call, bytes))
            {
                Interlocked.Add(ref _freeing, -bytes);
            }
        }
    }

    private static IEnumerable<OpenStream> ListStreams(KeyValuePair<Downstream, Http2Meter> connection) =>
        from call in connection.Key.Charge is { IsClosed: false } ? connection.Key.ListCalls() : []
        let unread = Math.Max(0, connection.Value.CountBodyBytes(call.StreamId) - call.BytesReceived)
        let inKestrel = MemoryCosts.Http2Stream + (Copies * (unread + call.UnsentBytes))
        select new OpenStream(call, inKestrel + (call.Charge?.Bytes ?? 0));

    /// <param name="Bytes">An estimate of the memory that a reset frees.</param>
    private readonly record struct OpenStream(HttpCall Call, long Bytes);
}
