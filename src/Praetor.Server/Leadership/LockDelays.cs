using Praetor.Foundation.Bytes;
using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// Which keys may not be locked yet, because the session that held them was invalidated and its holder may not know yet that it
/// lost the lock. Kept in the leader's memory only, as in Consul: a new leader was elected after at least an election timeout.
/// </summary>
/// <remarks>Written by the apply loop and read by requests, under a lock of its own.</remarks>
internal sealed class LockDelays(TimeProvider time)
{
    /// <summary>Longer delays are reduced to this one.</summary>
    public static readonly TimeSpan DelayMax = TimeSpan.FromSeconds(60);

    // Guards _until.
    private readonly Lock _gate = new();
    private readonly Dictionary<ByteString, long> _until = [];

    /// <summary>Forbids locking the key for a while.</summary>
    public void Arm(ByteString key, TimeSpan delay)
    {
        if (delay <= TimeSpan.Zero)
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

    /// <summary>Removes all delays: this server no longer leads.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            _until.Clear();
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
