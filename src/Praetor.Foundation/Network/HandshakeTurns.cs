using System.Net;
using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Network;

/// <summary>
/// Bounds what the TLS handshake of one accepted connection may cost. OpenSSL and the framework each build a chain of the client's
/// certificates before we can judge them, and a stranger can make that take a second. So a handshake has a limit in bytes, and computes
/// only in its turn: from the end of a read to the next read. One caller at a time.
/// </summary>
/// <param name="client">The client's address; null on a unix socket.</param>
public sealed class HandshakeTurns(IPAddress? client) : IDisposable
{
    // Some fifteen certificates with RSA keys. The costliest chain of this size takes a fifth of a second.
    private const int BytesMax = 32 * 1024;

    // A usual handshake has less. It waits only for others of its address, so many agents can connect at once.
    private const int UsualBytesMax = 8 * 1024;

    // Static, because the processors belong to the process. An address has one turn, which it may share with others by its hash.
    private static readonly AsyncSlots[] OfAddresses =
    [
        .. Enumerable.Range(0, 64).Select(static _ => new AsyncSlots(1)),
    ];
    private static readonly AsyncSlots OfLarge = new(Math.Max(1, Environment.ProcessorCount / 2));

    private readonly Stack<AsyncSlots> _held = new(2);
    private int _bytes;

    /// <summary>Whether the handshake has ended. From then on reads need no turn.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Before a read: gives the turn back, and returns how many bytes the read may take.</summary>
    /// <exception cref="IOException">The handshake has had all its bytes.</exception>
    public int Pause()
    {
        Release();
        return _bytes < BytesMax
            ? BytesMax - _bytes
            : throw new IOException($"a TLS handshake of more than {BytesMax} bytes");
    }

    /// <summary>After a read: waits for the turn.</summary>
    /// <param name="bytesArrived">What has arrived and is not yet counted.</param>
    /// <param name="cancellationToken">The deadline of the handshake.</param>
    public async ValueTask ResumeAsync(int bytesArrived, CancellationToken cancellationToken)
    {
        await TakeAsync(OfAddresses[(uint)(client?.GetHashCode() ?? 0) % OfAddresses.Length], cancellationToken);
        if (_bytes + bytesArrived > UsualBytesMax)
        {
            await TakeAsync(OfLarge, cancellationToken);
        }
    }

    /// <summary>Counts the bytes that the handshake has taken.</summary>
    public void Count(int bytes) => _bytes += bytes;

    /// <summary>Ends the handshake.</summary>
    public void Dispose()
    {
        IsOver = true;
        Release();
    }

    private async ValueTask TakeAsync(AsyncSlots turns, CancellationToken cancellationToken)
    {
        await turns.AcquireAsync(cancellationToken);
        _held.Push(turns);
    }

    private void Release()
    {
        while (_held.TryPop(out var turns))
        {
            turns.Release();
        }
    }
}
