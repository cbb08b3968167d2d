using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Divides an agent's processors, and its memory for requests in flight, among its HTTP, RPC and gRPC clients.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A port finds the client of each request here, and then calls <see cref="QueueClient.TryLease"/>,
/// <see cref="QueueClient.AdmitAsync"/> and <see cref="QueueClient.RunAsync"/>. See
/// docs/decisions/0012-four-mechanisms-against-overload.md.
/// </remarks>
/// <param name="processors">How many processors the process may use.</param>
[SuppressMessage("Naming", "CA1711", Justification = "It is a queue of requests, although it is no collection.")]
public sealed class FairQueue(int processors, MemoryAccount memory, TimeProvider time)
{
    /// <summary>Decoding so many bytes takes about a millisecond at worst.</summary>
    public const int SmallWriteBytes = 4096;

    // Two of a client's requests may block their threads, for example at a hanging disk, without stopping the others.
    private const int SpareSlots = 2;

    private readonly ExecutionSlots _anonymousSlots = new(Math.Max(1, processors / 4));
    private readonly ExecutionSlots _handshakeSlots = new(Math.Max(1, processors / 2));

    private long _agedAt = time.GetTimestamp();

    // A client is removed when it has been idle for a while, so connections and tokens bound the size.
#pragma warning disable RS0030 // The simulations have no ports, and so no fair queue.
    private readonly ConcurrentDictionary<ClientId, QueueClient> _clients = new();

    /// <summary>The clients that have been active lately, in no particular order.</summary>
    public IEnumerable<QueueClient> Clients => _clients.Select(static it => it.Value);

    /// <summary>How long a request may wait for a slot or for memory. May change at any time.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Finds the client for a token's secret and an address. Null if clients are told apart by address alone.
    /// </summary>
    public Func<string, IPAddress?, ClientId>? Identify { get; init; }

    /// <summary>
    /// Starts to resolve a token that the servers have accepted, so that <see cref="Identify"/> knows it from then on.
    /// Null if <see cref="Identify"/> needs no such help.
    /// </summary>
    public Action<string>? Recognize { get; init; }

    /// <summary>Called for each request that had to wait for a slot, with the length of the wait.</summary>
    public Action<ClientLevel, TimeSpan>? Waited { get; set; }

    public MemoryPressure Pressure { get; } = new();

    public LockedKeys LockedKeys { get; } = new();

    public MemoryAccount Memory => memory;

    public ConnectionBudget Connections { get; } = new(memory.GetConnectionsLimit, time);

    internal TimeProvider Time => time;

    /// <summary>
    /// The slots for the ordinary reads of all normal clients. With slots for each client, a thousand clients would put
    /// many seconds of work into the thread pool's queue, in front of every renewal.
    /// </summary>
    internal ExecutionSlots ReadSlots { get; } = new(processors + SpareSlots);

    /// <summary>A queue for the processors and the memory of this process.</summary>
    public static FairQueue CreateForProcess(
        TimeProvider time,
        Func<string, IPAddress?, ClientId>? identify = null,
        Action<string>? recognize = null
    ) =>
        new(Environment.ProcessorCount, new MemoryAccount(HeapLimit.Bytes, MemoryShares.Ceilings.Buffers.Bytes), time)
        {
            Identify = identify,
            Recognize = recognize,
        };

    public QueueClient GetClient(string token, IPAddress? address)
    {
        var client = GetClient(Identify?.Invoke(token, address) ?? ClientId.FromAddress(address));
        client.LastAddress = address;
        return client;
    }

    public QueueClient GetClient(ClientId id) =>
        _clients.GetOrAdd(id, static (key, queue) => new QueueClient(key, queue, queue.ChooseSlots(key.Level)), this);

    /// <summary>Charges an address for a new connection or RPC stream.</summary>
    /// <returns>Null if there is no room. The caller then closes the connection.</returns>
    public MemoryLease? TryLeaseConnection(IPAddress? address, int bytes) =>
        GetClient(ClientId.FromAddress(address)).TryLease(RequestKind.Connection, bytes);

    /// <summary>Like <see cref="TryLeaseConnection"/>, for code whose connection is closed by an exception.</summary>
    /// <exception cref="IOException">There is no room.</exception>
    public MemoryLease LeaseConnection(IPAddress address, int bytes) =>
        TryLeaseConnection(address, bytes)
        ?? throw new IOException("the agent has no memory for another connection. Give the agent more memory");

    /// <summary>
    /// Adapts the account to the state, and closes the requests that are in the way of the state or of other requests.
    /// One loop calls it periodically.
    /// </summary>
    /// <param name="restoringBytes">The size of a second state that a restore is building; 0 if there is none.</param>
    public void Rebalance(long stateBytes, long restoringBytes)
    {
        var excess = memory.Update(stateBytes, restoringBytes) / (MemoryCosts.Request + MemoryCosts.HttpConnection);
        if (excess > 0)
        {
            MemoryPressure.Close([.. Clients], excess);
        }

        memory.Buffers.DisconnectSlowClients();
        memory.AnonymousBuffers.DisconnectSlowClients();
        Connections.Enforce();
    }

    /// <summary>
    /// Runs a loop that works for many clients, and all tasks that it starts, in the slots of one further client.
    /// </summary>
    public async Task RunLoopAsync(Func<CancellationToken, Task> loop, CancellationToken stopping)
    {
        var client = new QueueClient(new ClientId(loop, ClientLevel.Normal), this, ChooseSlots(ClientLevel.Normal));
        using var context = RequestContext.Enter(client, RequestKind.Stream);
        await loop(stopping);
    }

    /// <summary>
    /// Completes a period: records what each client has used, halves the processor time that it is remembered for, and
    /// forgets idle clients. One loop calls it periodically.
    /// </summary>
    public void Age()
    {
        var period = time.GetElapsedTime(_agedAt);
        _agedAt = time.GetTimestamp();
        foreach (var client in Clients)
        {
            if (!client.Age(period))
            {
                _clients.TryRemove(client.Id, out _);
            }
        }

        ReadSlots.Reorder();
        _anonymousSlots.Reorder();
        _handshakeSlots.Reorder();
    }
#pragma warning restore RS0030

    private ExecutionSlots ChooseSlots(ClientLevel level) =>
        level switch
        {
            ClientLevel.Anonymous => _anonymousSlots,
            ClientLevel.Handshake => _handshakeSlots,
            _ => new ExecutionSlots(processors + SpareSlots),
        };
}
