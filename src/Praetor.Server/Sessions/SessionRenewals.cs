namespace Praetor.Server.Sessions;

/// <summary>
/// Decides whether the renewal of a session or its expiry came first. Requests renew from any thread; the other methods
/// are for <see cref="SessionExpiry"/>. No method waits, so that no renewal is lost when its client disconnects.
/// </summary>
internal sealed class SessionRenewals
{
    // Guards the fields below.
    private readonly Lock _gate = new();

    // The sessions whose destruction may be in the log but is not applied yet. The set holds at most one round's batch.
    private readonly HashSet<string> _expiring = new(StringComparer.Ordinal);

    // The set is bounded, because only existing sessions can be renewed.
    private HashSet<string> _renewed = new(StringComparer.Ordinal);

    /// <summary>
    /// Marks a session so that the next round restarts its TTL. Returns false if the leader is destroying the session.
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

    /// <summary>
    /// Stops blocking a session's renewals, once its destruction is applied or has definitely failed.
    /// </summary>
    public void EndExpiry(string id)
    {
        lock (_gate)
        {
            _expiring.Remove(id);
        }
    }

    /// <summary>
    /// Stops blocking all renewals at the start of a term. By then, each destruction from an earlier term is either
    /// applied or lost.
    /// </summary>
    public void EndAllExpiries()
    {
        lock (_gate)
        {
            _expiring.Clear();
        }
    }
}
