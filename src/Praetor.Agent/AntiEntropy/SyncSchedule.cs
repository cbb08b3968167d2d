using Praetor.Model.Rpc;

namespace Praetor.Agent.AntiEntropy;

/// <summary>What the agent knows about its records in the catalog.</summary>
internal enum SyncState
{
    /// <summary>
    /// The agent has started, or the servers have changed. The next full sync reads from the leader, because a server
    /// that has just started or joined serves stale reads before it has the whole state. The agent would then register
    /// existing services again, and overwrite tags that other clients have changed.
    /// </summary>
    Unconfirmed,

    /// <summary>The last sync has succeeded. The agent writes each change at once, and a full sync may be stale.</summary>
    Confirmed,

    /// <summary>
    /// The last sync has failed, so it is unknown which writes were applied. Changes wait for the retry, which is a
    /// full sync that reads from the leader.
    /// </summary>
    Retrying,
}

/// <summary>
/// Decides when <see cref="AntiEntropyLoop"/> syncs, whether a sync is full, and whether it may write. Pure.
/// </summary>
/// <remarks>All times are measured from the start of the loop. Only the loop may call this class.</remarks>
/// <param name="interval">The minimum time between regular full syncs.</param>
/// <param name="random">Spreads the syncs of a datacenter's agents over time.</param>
internal sealed class SyncSchedule(TimeSpan interval, Random random)
{
    private TimeSpan _fullDue;
    private TimeSpan _retryDue;
    private int _failures;

    // Whether this agent owned the node in the last full sync to which the servers responded.
    private bool _hasNode;

    public SyncState State { get; private set; } = SyncState.Unconfirmed;

    /// <summary>Whether the last sync was a retry, and reached no server.</summary>
    public bool IsCutOff { get; private set; }

    /// <summary>When the next full sync is due.</summary>
    public TimeSpan FullSyncDue => State == SyncState.Retrying ? _retryDue : _fullDue;

    /// <summary>Whether changes must wait for a retry.</summary>
    public bool IsWaiting(TimeSpan now) => State == SyncState.Retrying && now < _retryDue;

    /// <summary>Whether a sync that begins now must compare all records with the catalog.</summary>
    public bool NeedsFullSync(TimeSpan now) => State == SyncState.Retrying || now >= _fullDue;

    /// <summary>Brings the next full sync forward, because there is a new leader or a new server.</summary>
    public void CompareSoon(TimeSpan now, int members)
    {
        if (State == SyncState.Confirmed)
        {
            State = SyncState.Unconfirmed;
        }

        var soon = now + SyncTiming.Soon(members, random);
        _retryDue = Earlier(_retryDue, soon);
        _fullDue = Earlier(_fullDue, soon);
    }

    /// <summary>Records the result of a comparison with the catalog, and returns whether the sync may write.</summary>
    /// <param name="error">The kind of the error; null after a success, or if the sync compares nothing.</param>
    public bool RecordComparison(RpcErrorKind? error)
    {
        switch (error)
        {
            case null:
                _hasNode = true;
                return true;
            case RpcErrorKind.Other:
                _hasNode = false;
                return false;
            // The services' tokens may be valid when the agent token is not.
            case RpcErrorKind.PermissionDenied:
                return true;
            // Another process on this host can exhaust the servers' memory for replies, and that must not block health
            // updates.
            case RpcErrorKind.RateLimited:
                return _hasNode;
            default:
                return false;
        }
    }

    /// <summary>Records a full sync in which the servers have responded to every request.</summary>
    public void RecordFullSync(TimeSpan now, int members)
    {
        State = SyncState.Confirmed;
        IsCutOff = false;
        _failures = 0;
        _fullDue = now + SyncTiming.NextFull(interval, members, random);
    }

    /// <summary>Records that the catalog has rejected single records, which an early full sync writes again.</summary>
    public void RecordRejections(TimeSpan now, int members) =>
        _fullDue = Earlier(_fullDue, now + SyncTiming.Retry(members, random));

    /// <summary>Records a sync that has failed as a whole.</summary>
    public void RecordFailure(RpcErrorKind error, TimeSpan now, int members)
    {
        var delay = SyncTiming.Retry(members, random);
        if (error == RpcErrorKind.LeaderUnavailable)
        {
            delay = SyncTiming.RetryWithoutLeader(_failures, delay);
        }

        IsCutOff = State == SyncState.Retrying && error == RpcErrorKind.Unavailable;
        State = SyncState.Retrying;
        _failures++;
        _retryDue = now + delay;
    }

    private static TimeSpan Earlier(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
