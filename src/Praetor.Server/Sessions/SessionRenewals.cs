namespace Praetor.Server.Sessions;

/// <summary>
/// Decides whether the renewal of a session or its expiry came first. Requests renew from any thread; the other methods
/// are for <see cref="SessionExpiry"/>. No method waits, so that no renewal is lost when its client disconnects.
/// </summary>
internal sealed class SessionRenewals
{
    // Guards the fields below.
    private readonly Lock _gate = new();

    // The sessions whose destruction may be in the log and is not applied yet; one round's at most.
    private readonly HashSet<string> _expiring = new(StringComparer.Ordinal);

    // Bounded by the number of sessions: only one that exists is renewed.
    private HashSet<string> _renewed = new(StringComparer.Ordinal);

    /// <summary>
    /// Lets a session's time to live start again with the loop's next round; false if the leader is destroying the
    /// session.
    /// </summary>
    public bool TryRenew(string id)
    {
        lock (_gate)
        {
            if (_expiring.Contains(id))
            {
                return false;
            }

            _renewed.Add(id);
            return true;
        }
    }

    /// <summary>Takes the sessions that were renewed since the last call.</summary>
    public IReadOnlyCollection<string> TakeRenewed()
    {
        lock (_gate)
        {
            if (_renewed.Count == 0)
            {
                return [];
            }

            var taken = _renewed;
            _renewed = new HashSet<string>(StringComparer.Ordinal);
            return taken;
        }
    }

    /// <summary>
    /// Blocks further renewals of a session. Returns false if the session was renewed since <see cref="TakeRenewed"/>,
    /// and must be kept.
    /// </summary>
    public bool TryBeginExpiry(string id)
    {
        lock (_gate)
        {
            if (_renewed.Contains(id))
            {
                return false;
            }

            _expiring.Add(id);
            return true;
        }
    }

    /// <summary>The destruction of a session is applied, or never will be.</summary>
    public void EndExpiry(string id)
    {
        lock (_gate)
        {
            _expiring.Remove(id);
        }
    }

    /// <summary>
    /// A leadership begins: each destruction that an earlier one proposed is applied, or never will be.
    /// </summary>
    public void EndAllExpiries()
    {
        lock (_gate)
        {
            _expiring.Clear();
        }
    }
}
