using System.Buffers.Binary;
using System.Security.Cryptography;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Loops;

namespace Praetor.Server.Sessions;

/// <summary>
/// Tracks the keys in a lock delay. After a session is invalidated, its keys cannot be locked for a while, because the
/// old holder may not know that it lost the lock. As in Consul, every server keeps the delays in memory, so that they
/// survive a leader change. After a restart, they come from the Raft log and from the <see cref="LockDelayFile"/>.
/// </summary>
/// <remarks>Written by the apply loop and read by requests, under a lock of its own.</remarks>
internal sealed class LockDelays(TimeProvider time)
{
    // The memory for one dictionary entry, including spare capacity.
    private const int DelayBytes = 160;

    /// <summary>Longer lock delays are capped at this value.</summary>
    public static readonly TimeSpan DelayMax = TimeSpan.FromSeconds(60);

    // How far the clocks of two servers may differ without shortening a delay.
    private static readonly TimeSpan ClockSkewMax = TimeSpan.FromMinutes(1);

    // Guards the fields below.
    private readonly Lock _gate = new();

    // Until is a timestamp of this server; InvalidatedAt is by the clock of the leader.
    private readonly Dictionary<UInt128, (long Until, DateTimeOffset? InvalidatedAt, TimeSpan Length)> _delays = [];
    private int _countAfterScan;
    private long _scannedAt = time.GetTimestamp();

    /// <summary>
    /// The estimated memory of the delays. An expired delay counts for at most another <see cref="DelayMax"/>.
    /// </summary>
    public long Bytes
    {
        get
        {
            var now = time.GetTimestamp();
            lock (_gate)
            {
                RemovePastLocked(now);
                return (long)_delays.Count * DelayBytes;
            }
        }
    }

    /// <summary>
    /// Starts the key's lock delay now. Ignores old invalidations, which a restart replays from the log.
    /// </summary>
    /// <param name="key">The key whose holder was invalidated.</param>
    /// <param name="delay">The session's lock delay.</param>
    /// <param name="invalidatedAt">The leader's timestamp in the log entry, or null if there is none.</param>
    public void Arm(ByteString key, TimeSpan delay, DateTimeOffset? invalidatedAt = null)
    {
        if (delay <= TimeSpan.Zero || time.GetUtcNow() - invalidatedAt > DelayMax + ClockSkewMax)
        {
            return;
        }

        var now = time.GetTimestamp();
        var length = delay < DelayMax ? delay : DelayMax;
        var hash = ComputeHash(key);
        lock (_gate)
        {
            RemovePastLocked(now);
            _delays[hash] = (time.TimestampAfter(length), invalidatedAt, length);
        }
    }

    /// <summary>
    /// Removes the key's delay if it had expired when the leader appended the lock. Replaying the log can start such a
    /// delay again.
    /// </summary>
    /// <param name="key">The key that a session has acquired.</param>
    /// <param name="lockedAt">The leader's timestamp in the log entry, or null if there is none.</param>
    /// <remarks>
    /// A lock within the delay must have passed the leader's check before the invalidation was applied. The delay then
    /// stays, because the old holder may still act.
    /// </remarks>
    public void Locked(ByteString key, DateTimeOffset? lockedAt)
    {
        var hash = ComputeHash(key);
        lock (_gate)
        {
            if (_delays.TryGetValue(hash, out var delay) && lockedAt - delay.InvalidatedAt >= delay.Length)
            {
                _delays.Remove(hash);
            }
        }
    }

    /// <summary>Lists the running delays, with their ends on this server's wall clock.</summary>
    public List<(UInt128 Hash, DateTimeOffset End)> ListRunning()
    {
        var now = time.GetTimestamp();
        var wall = time.GetUtcNow();
        lock (_gate)
        {
            return
            [
                .. _delays
                    .Where(it => it.Value.Until > now)
                    .Select(it => (it.Key, wall + time.GetElapsedTime(now, it.Value.Until))),
            ];
        }
    }

    /// <summary>Continues a delay from <see cref="ListRunning"/>, unless it has ended or the key already has one.</summary>
    public void Resume(UInt128 hash, DateTimeOffset end)
    {
        var rest = end - time.GetUtcNow();
        if (rest <= TimeSpan.Zero)
        {
            return;
        }

        // The wall clock may have been set back.
        var length = rest < DelayMax ? rest : DelayMax;
        lock (_gate)
        {
            _delays.TryAdd(hash, (time.TimestampAfter(length), InvalidatedAt: null, length));
        }
    }

    /// <summary>Whether the key may not be locked now.</summary>
    public bool IsDelayed(ByteString key)
    {
        var hash = ComputeHash(key);
        lock (_gate)
        {
            return _delays.TryGetValue(hash, out var delay) && time.GetTimestamp() < delay.Until;
        }
    }

    private void RemovePastLocked(long now)
    {
        // Scan when the table has doubled, which amortizes the cost. Also scan once a minute, because expired delays
        // could keep the state above its quota.
        if (_delays.Count < Math.Max(64, 2 * _countAfterScan) && time.GetElapsedTime(_scannedAt, now) < DelayMax)
        {
            return;
        }

        foreach (var (key, (until, _, _)) in _delays)
        {
            if (until <= now)
            {
                _delays.Remove(key);
            }
        }

        (_countAfterScan, _scannedAt) = (_delays.Count, now);

        // Shrink the dictionary, because a scan also visits the slots of removed entries.
        _delays.TrimExcess();
    }

    /// <summary>
    /// Only a hash is stored, because a delay outlasts its key and keys can be long. The hash is cryptographic, so that
    /// no client can delay another key through a collision.
    /// </summary>
    private static UInt128 ComputeHash(ByteString key) =>
        BinaryPrimitives.ReadUInt128LittleEndian(SHA256.HashData(key.Span));
}
