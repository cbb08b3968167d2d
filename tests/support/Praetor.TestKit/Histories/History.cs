using System.Collections.Concurrent;

namespace Praetor.TestKit.Histories;

/// <summary>An operation as its client saw it.</summary>
/// <param name="Key">The key.</param>
/// <param name="Client">Who asked whom, for the reader of a report.</param>
/// <param name="Called">When the client sent the request, in the order of <see cref="History"/>.</param>
/// <param name="Returned">
/// When the client had the response. Null if none came or it left open what happened: such an operation takes effect at
/// any time after <paramref name="Called"/>, or never.
/// </param>
/// <param name="Action">The request and its response.</param>
public sealed record Operation(string Key, string Client, long Called, long? Returned, KeyAction Action)
{
    public override string ToString() => $"[{Called}, {(Returned is { } at ? at : "?")}] {Client}: {Action}";
}

/// <summary>
/// Records what concurrent clients do, from any thread. Its clock is a counter: events at the same instant of a
/// simulated world, or within the resolution of a real clock, are still in order.
/// </summary>
public sealed class History
{
    private readonly ConcurrentQueue<Operation> _operations = new();
    private long _now;
    private int _responses;

    public IReadOnlyCollection<Operation> Operations => _operations;

    /// <summary>How many operations got a response.</summary>
    public int Responses => Volatile.Read(ref _responses);

    /// <summary>Takes the time of a call, before its request is sent.</summary>
    public long Call() => Interlocked.Increment(ref _now);

    /// <summary>Records an operation that got its response just now.</summary>
    public void Completed(string key, string client, long called, KeyAction action)
    {
        _operations.Enqueue(new Operation(key, client, called, Interlocked.Increment(ref _now), action));
        Interlocked.Increment(ref _responses);
    }

    /// <summary>Records an operation that may have taken effect, or may do so later.</summary>
    public void Pending(string key, string client, long called, KeyAction action) =>
        _operations.Enqueue(new Operation(key, client, called, Returned: null, action));
}
