using System.Net;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Network;

/// <summary>
/// Bounds what the TLS handshake of one accepted connection may cost. OpenSSL and the framework each build a chain of the client's
/// certificates before we can judge them, and a stranger can make that take a second. So a handshake has a limit in bytes, and computes
/// only in its turn: from the end of a read to the next read. One caller at a time.
/// </summary>
/// <remarks>
/// Handshakes wait in three queues: of addresses whose last handshake has succeeded, of new addresses, and doubtful ones, which are large or
/// follow one that has not succeeded. So a stranger delays new agents only once for each address that it has, and known agents not at all.
/// </remarks>
/// <param name="client">The client's address; null on a unix socket.</param>
public sealed class HandshakeTurns(IPAddress? client) : IDisposable
{
    // Some fifteen certificates with RSA keys. The costliest chain of this size takes a fifth of a second.
    private const int BytesMax = 32 * 1024;

    // A usual handshake has less.
    private const int UsualBytesMax = 8 * 1024;

    // Addresses are remembered by their hash. Of 5,000 agents, one in fourteen shares its place and may count as new.
    private const int Places = 65_536;

    // Static, because the processors belong to the process.
    private static readonly OwnerTurns OfKnown = new(Environment.ProcessorCount, Environment.ProcessorCount);
    private static readonly OwnerTurns OfNew = new(OwnerTurns.HalfOfProcessors, OwnerTurns.HalfOfProcessors);
    private static readonly OwnerTurns OfDoubtful = new(OwnerTurns.HalfOfProcessors, perOwner: 1);

    // The address whose handshake has succeeded last, until it begins the next. No stranger can change this.
    private static readonly IPAddress?[] Known = new IPAddress?[Places];

    // Whether a handshake has begun since the last one that has succeeded.
    private static readonly bool[] IsUnproven = new bool[Places];

    private readonly uint _hash = (uint)(client?.GetHashCode() ?? 0);
    private int _bytes;
    private OwnerTurns? _queue;
    private OwnerTurns? _held;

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
        _queue = _bytes + bytesArrived > UsualBytesMax ? OfDoubtful : _queue ?? ChooseQueue();
        await _queue.AcquireAsync(client, cancellationToken);
        _held = _queue;
    }

    /// <summary>Counts the bytes that the handshake has taken.</summary>
    public void Count(int bytes) => _bytes += bytes;

    /// <summary>Ends a handshake that has succeeded: its address is known from now on.</summary>
    public void Succeed()
    {
        Volatile.Write(ref Known[_hash % Places], client);
        Volatile.Write(ref IsUnproven[_hash % Places], false);
        Dispose();
    }

    public void Dispose()
    {
        IsOver = true;
        Release();
    }

    private OwnerTurns ChooseQueue()
    {
        var followsUnproven = Interlocked.Exchange(ref IsUnproven[_hash % Places], true);
        ref var place = ref Known[_hash % Places];
        var isKnown =
            Volatile.Read(ref place) is { } known
            && known.Equals(client)
            && Interlocked.CompareExchange(ref place, null, known) is not null;
        return isKnown ? OfKnown
            : followsUnproven ? OfDoubtful
            : OfNew;
    }

    private void Release()
    {
        _held?.Release(client);
        _held = null;
    }
}
