using Praetor.Foundation.Limits;

namespace Praetor.Proxy.Http;

/// <summary>
/// The part of a connection's charge that one request holds, so that <see cref="StreamBudget"/> can find the costliest
/// requests. Thread-safe.
/// </summary>
internal sealed class RequestCharge(ConnectionCharge connection, ConnectionBudget budget)
{
    private long _bytes;

    public ConnectionCharge Connection => connection;

    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>
    /// Whether half of the budget is in use. Requests then use smaller buffers, and keep only short bodies for a resend.
    /// </summary>
    public bool IsMemoryTight => budget.Held > budget.Limit / 2;

    /// <summary>The size of the next buffer for a body, in bytes.</summary>
    public int BufferLength => IsMemoryTight ? 16 * 1024 : 64 * 1024;

    /// <inheritdoc cref="ConnectionCharge.Add"/>
    public void Add(long bytes)
    {
        Interlocked.Add(ref _bytes, bytes);
        connection.Add(bytes);
    }
}
