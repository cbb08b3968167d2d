using Praetor.Foundation.Bytes;
using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// Which keys may not be locked yet, because the session that held them was invalidated and its holder may not know yet that it
/// lost the lock. As in Consul, every server that applies the invalidation keeps them in memory, so that they outlast a change of the leader.
/// </summary>
/// <remarks>Written by the apply loop and read by requests, under a lock of its own.</remarks>
internal sealed class LockDelays(TimeProvider time)
{
    /// <summary>Longer delays are reduced to this one.</summary>
    public static readonly TimeSpan DelayMax = TimeSpan.FromSeconds(60);

    // How far the clocks of two servers may differ without shortening a delay.
    private static readonly TimeSpan ClockSkewMax = TimeSpan.FromMinutes(1);

    // Guards _until.
    private readonly Lock _gate = new();
    private readonly Dictionary<ByteString, long> _until = [];

    /// <summary>Forbids locking the key for a while from now, unless the invalidation is long past: a start applies the log again.</summary>
    /// <param name="key">The key whose holder was invalidated.</param>
    /// <param name="delay">The session's lock delay.</param>
    /// <param name="invalidatedAt">By the clock of the leader at that time; null if the entry does not say.</param>
    public void Arm(ByteString key, TimeSpan delay, DateTimeOffset? invalidatedAt = null)
    {
        if (delay <= TimeSpan.Zero || time.GetUtcNow() - invalidatedAt > DelayMax + ClockSkewMax)
        {
            return;
        }

        var now = time.GetTimestamp();
        var until = time.TimestampAfter(delay < DelayMax ? delay : DelayMax);
        lock (_gate)
        {
            RemovePastLocked(now);
            _until[key] = until;
        }
    }

    /// <summary>Whether the key may not be locked now.</summary>
    public bool IsDelayed(ByteString key)
    {
        lock (_gate)
        {
            return _until.TryGetValue(key, out var until) && time.GetTimestamp() < until;
        }
    }

    private void RemovePastLocked(long now)
    {
        // Only when the table has grown, so that the scan costs no more than the additions that made it grow.
        if (_until.Count < 64 || _until.Count != _until.EnsureCapacity(0))
        {
            return;
        }

        foreach (var (key, until) in _until)
        {
            if (until <= now)
            {
                _until.Remove(key);
            }
        }
    }
}
