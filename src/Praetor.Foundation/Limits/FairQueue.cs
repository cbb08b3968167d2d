using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;

namespace Praetor.Foundation.Limits;

/// <summary>
/// What a request does, as far as <see cref="FairQueue"/> and <see cref="MemoryPressure"/> need to know.
/// </summary>
public enum RequestKind
{
    /// <summary>
    /// Never waits for a seat and is never shed: session renewals, check results and status requests.
    /// </summary>
    Exempt,

    /// <summary>A read, which may be a blocking query that holds memory for minutes.</summary>
    Read,

    /// <summary>A gRPC stream, such as that of a proxy.</summary>
    Stream,

    /// <summary>Work that finishes by itself: a write, a unary gRPC call, or a step of a TLS handshake.</summary>
    Brief,

    /// <summary>
    /// A write of at most <see cref="FairQueue.SmallWriteBytes"/> from a normal client. It needs a seat only to begin,
    /// because it then mostly waits for Raft. Queuing its continuations cost a tenth of the throughput.
    /// </summary>
    SmallWrite,

    /// <summary>Adds a service or a check to the agent's own memory.</summary>
    LocalRegistration,
}

/// <summary>
/// Divides an agent's processors, and its memory for requests in flight, among its HTTP, RPC and gRPC clients.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A port finds the client of each request here, and then calls <see cref="QueueClient.AdmitAsync"/> and
/// <see cref="QueueClient.RunAsync"/>. See docs/decisions/0012-four-mechanisms-against-overload.md.
/// </remarks>
/// <param name="processors">How many processors the process may use.</param>
/// <param name="requestBytes">The memory for requests and responses in flight.</param>
[SuppressMessage("Naming", "CA1711", Justification = "It is a queue of requests, although it is no collection.")]
public sealed class FairQueue(int processors, long requestBytes, TimeProvider time)
{
    /// <summary>Decoding so many bytes takes about a millisecond at worst.</summary>
    public const int SmallWriteBytes = 4096;

    // Two of a client's requests may block their threads, for example at a hanging disk, without stopping the others.
    private const int SpareSeats = 2;

    private readonly Seats _anonymousSeats = new(Math.Max(1, processors / 4));
    private readonly Seats _handshakeSeats = new(Math.Max(1, processors / 2));

    // A client is removed when it has been idle for a while, so connections and tokens bound the size.
#pragma warning disable RS0030 // The simulations have no ports, and so no fair queue.
    private readonly ConcurrentDictionary<ClientId, QueueClient> _clients = new();

    /// <summary>The clients that have been active lately, in no particular order.</summary>
    public IEnumerable<QueueClient> Clients => _clients.Select(static it => it.Value);

    /// <summary>How long a request may wait for a seat or for memory. May change at any time.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Finds the client for a token's secret and an address. Null if clients are told apart by address alone.
    /// </summary>
    public Func<string, IPAddress?, ClientId>? Identify { get; init; }

    /// <summary>Called for each request that had to wait for a seat, with the length of the wait.</summary>
    public Action<ClientLevel, TimeSpan>? Waited { get; set; }

    public MemoryPressure Pressure { get; } = new();

    /// <summary>The memory for the requests of normal clients.</summary>
    public ByteBudget Memory { get; } = new(requestBytes);

    /// <summary>The memory for the requests of anonymous clients.</summary>
    public ByteBudget AnonymousMemory { get; } = new(requestBytes / 4);

    internal TimeProvider Time => time;

    /// <summary>A queue for the processors and the memory of this process.</summary>
    /// <param name="isServer">A server needs most of its memory for the state, and a client agent has no state.</param>
    public static FairQueue OfProcess(
        bool isServer,
        TimeProvider time,
        Func<string, IPAddress?, ClientId>? identify = null
    ) => new(Environment.ProcessorCount, HeapLimit.Bytes / (isServer ? 5 : 3), time) { Identify = identify };

    public QueueClient ClientOf(string token, IPAddress? address) =>
        ClientOf(Identify?.Invoke(token, address) ?? ClientId.OfAddress(address));

    public QueueClient ClientOf(ClientId id) =>
        _clients.GetOrAdd(id, static (key, queue) => new QueueClient(key, queue, queue.SeatsFor(key.Level)), this);

    /// <summary>
    /// Runs a loop that works for many clients, and all tasks that it starts, in the seats of one further client.
    /// </summary>
    public async Task RunLoopAsync(Func<CancellationToken, Task> loop, CancellationToken stopping)
    {
        var client = new QueueClient(new ClientId(loop, ClientLevel.Normal), this, SeatsFor(ClientLevel.Normal));
        using var context = RequestContext.Enter(client);
        await loop(stopping);
    }

    /// <summary>
    /// Halves the processor time that each client is remembered for, and forgets idle clients. Call it periodically.
    /// </summary>
    public void Age()
    {
        foreach (var client in Clients)
        {
            if (!client.Age())
            {
                _clients.TryRemove(client.Id, out _);
            }
        }
    }
#pragma warning restore RS0030

    private Seats SeatsFor(ClientLevel level) =>
        level switch
        {
            ClientLevel.Anonymous => _anonymousSeats,
            ClientLevel.Handshake => _handshakeSeats,
            _ => new Seats(processors + SpareSeats),
        };
}
