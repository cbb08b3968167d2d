namespace Praetor.Foundation.Limits;

/// <summary>
/// The memory for an agent's connections, requests and streams. Each of them is charged an estimate before it
/// allocates anything. Thread-safe.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The account has what the state leaves free, less the room for a restore or a large deletion.</item>
/// <item>
/// A <see cref="MemoryLease"/> has one of the <see cref="MemoryCosts"/>. As the account fills, it first denies leases
/// to anonymous clients, then to blocking queries and streams, and then to all others.
/// </item>
/// <item>A full account still has a reserve for each kind of small request, with a bound for each client.</item>
/// <item>Large requests and responses also claim their bytes from <see cref="Buffers"/>, which has the rest.</item>
/// <item>The <see cref="ConnectionBudget"/> borrows what is still free, and never causes a lease to be denied.</item>
/// </list>
/// </remarks>
public sealed class MemoryAccount
{
    // How full the account may be after a lease. The gaps keep room for the more important requests.
    private const double AnonymousLevel = 0.7;
    private const double BusyWaitingLevel = 0.9;
    private const double WaitingLevel = 0.94;
    private const double LockQueryLevel = 0.97;

    // The rest stays free for the garbage of closed connections, and for leases that arrive before connections close.
    private const int ConnectionsDivisor = 3;

    private const int ReserveCount = 5;
    private const int ClientsPerReserveMin = 8;

    private readonly long _heapBytes;
    private readonly long _buffersMin;
    private readonly long _buffersMax;
    private readonly long _connectionsMin;
    private readonly int _reservedPerClient;
    private readonly ClientCounts<object> _forVitalCalls;
    private readonly ClientCounts<object> _forLockQueries;
    private readonly ClientCounts<object> _forUnverifiedCalls;
    private readonly ClientCounts<object> _forConnections;
    private readonly ClientCounts<object> _forOthers;
    private long _capacity;
    private long _leased;

    /// <param name="heapBytes">The heap limit.</param>
    /// <param name="buffersMax">The most that <see cref="Buffers"/> gets of an empty account.</param>
    public MemoryAccount(long heapBytes, long buffersMax)
    {
        _heapBytes = heapBytes;
        _buffersMax = buffersMax;
        _buffersMin = MemoryShares.OfRequests.BuffersMin.ToBytes(heapBytes);
        _connectionsMin = MemoryShares.Ceilings.ConnectionsMin.ToBytes(heapBytes);
        var reserved = (int)(MemoryShares.OfRequests.Reserves.ToBytes(heapBytes) / ReserveCount / MemoryCosts.Request);
        _reservedPerClient = Math.Max(1, reserved / ClientsPerReserveMin);
        _forVitalCalls = new(reserved);
        _forLockQueries = new(reserved);
        _forUnverifiedCalls = new(reserved);
        _forConnections = new(reserved);
        _forOthers = new(reserved);
        Buffers = new ByteBudget(buffersMax) { GetLimit = () => GetBuffersLimit(Leased) };
        AnonymousBuffers = new ByteBudget(MemoryShares.Ceilings.AnonymousBuffers.ToBytes(heapBytes));
        Update(stateBytes: 0, restoringBytes: 0);
    }

    /// <summary>The memory for the large requests and responses of normal clients.</summary>
    public ByteBudget Buffers { get; }

    /// <summary>The memory for the large requests and responses of anonymous clients.</summary>
    public ByteBudget AnonymousBuffers { get; }

    /// <summary>The bytes that leases may have together, without the reserves.</summary>
    public long Capacity => Volatile.Read(ref _capacity);

    /// <summary>The bytes that all leases have at this moment, without the reserves.</summary>
    public long Leased => Volatile.Read(ref _leased);

    /// <summary>Adapts the capacity to the state. One loop calls it periodically.</summary>
    /// <param name="restoringBytes">The size of a second state that a restore is building; 0 if there is none.</param>
    /// <returns>How many bytes the open requests must give up, because the state has grown.</returns>
    internal long Update(long stateBytes, long restoringBytes)
    {
        var before = Capacity;
        var guaranteed = MemoryShares.Requests.ToBytes(_heapBytes);
        var lendable =
            MemoryShares.State.ToBytes(_heapBytes)
            + MemoryShares.StateReserve.ToBytes(_heapBytes)
            + MemoryShares.Caches.ToBytes(_heapBytes);

        // A restore counts twice, so that requests are closed ahead of it.
        var needed = stateBytes + Math.Max(stateBytes / 2, 2 * restoringBytes);
        var setAside = _buffersMin + MemoryShares.OfRequests.Reserves.ToBytes(_heapBytes);
        Volatile.Write(ref _capacity, guaranteed + Math.Max(0, lendable - needed) - setAside);
        Buffers.SetBytesMax(GetBuffersLimit(leased: 0));

        // A burst of brief requests may fill the account, and must not cost the proxies their streams.
        var excess = Leased - (long)(WaitingLevel * Capacity);
        return Math.Max(Math.Min(excess, before - Capacity), Leased - Capacity);
    }

    /// <returns>Null if there is no room.</returns>
    internal MemoryLease? TryLease(QueueClient client, RequestKind kind, long bytes)
    {
        var buffers = Math.Max(0, Buffers.Held + AnonymousBuffers.Held - _buffersMin);
        if (Interlocked.Add(ref _leased, bytes) + buffers <= GetLevel(client, kind) * Capacity)
        {
            return new MemoryLease(this, bytes);
        }

        Release(bytes);
        var reserve = FindReserve(client, kind);
        return reserve?.TryEnter(client.Id.Name, _reservedPerClient) == true
            ? new MemoryLease(reserve, client.Id.Name)
            : null;
    }

    internal void Release(long bytes) => Interlocked.Add(ref _leased, -bytes);

    /// <summary>Returns the current limit of the <see cref="ConnectionBudget"/>.</summary>
    internal long GetConnectionsLimit()
    {
        var free = Capacity - Leased - Buffers.Held - AnonymousBuffers.Held;
        return _connectionsMin + Math.Clamp(free, 0, Capacity / ConnectionsDivisor);
    }

    private static double GetLevel(QueueClient client, RequestKind kind) =>
        kind switch
        {
            _ when client.IsAnonymous => AnonymousLevel,
            RequestKind.BlockingQuery or RequestKind.Stream => client.IsBusy ? BusyWaitingLevel : WaitingLevel,
            RequestKind.LockQuery => client.IsBusy ? WaitingLevel : LockQueryLevel,
            _ => 1,
        };

    /// <summary>
    /// Anyone can invent tokens, and a lock query keeps its place for minutes. Neither may take the place of a renewal.
    /// </summary>
    private ClientCounts<object>? FindReserve(QueueClient client, RequestKind kind) =>
        kind switch
        {
            RequestKind.BlockingQuery or RequestKind.Stream => null,
            not RequestKind.Exempt when client.IsAnonymous => null,
            RequestKind.Connection => _forConnections,
            _ when !kind.IsVital => _forOthers,
            _ when !client.IsVerified => _forUnverifiedCalls,
            RequestKind.LockQuery => _forLockQueries,
            _ => _forVitalCalls,
        };

    /// <summary>
    /// Returns four fifths of the free memory, because a <see cref="ByteBudget"/> lets small clients exceed its limit
    /// by a quarter.
    /// </summary>
    private long GetBuffersLimit(long leased) =>
        Math.Min(_buffersMax, (_buffersMin + Math.Max(0, (long)(BusyWaitingLevel * Capacity) - leased)) * 4 / 5);
}
