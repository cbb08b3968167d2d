using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>
/// Asks the leader to replace the cluster's state with a snapshot that is already on the leader's disk.
/// </summary>
/// <param name="After">The index at which the state was saved. The log must continue at a higher index.</param>
internal record RestoreRequest(LogIndex After) : RaftRequest;

/// <summary>
/// Replaces the cluster's state for <c>consul snapshot restore</c>. The procedure is HashiCorp Raft's, so it works in
/// mixed clusters.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The leader takes no more proposals, and waits until all entries of its log are committed.</item>
/// <item>The driver makes the state a durable snapshot, which covers one index more than there are entries.</item>
/// <item>The leader's log restarts after that snapshot. Followers lack the entry, so each is sent the snapshot.</item>
/// <item>The next entry commits when a majority has the snapshot. The request then completes.</item>
/// </list>
/// Between steps 3 and 4, the snapshot is like an entry that is not committed: another leader may continue without it,
/// although servers have applied it. Their log is gone, so they cannot truncate. They reject that leader's entries
/// (<see cref="FollowerRole"/>) until it sends a snapshot of a later term, which holds all that was committed before
/// the restore (<see cref="SnapshotTransfer"/>).
/// </remarks>
internal sealed class StateRestoration(RaftCore core)
{
    private RestoreRequest? _request;
    private SnapshotMark? _mark;

    /// <summary>Whether proposals must wait.</summary>
    public bool IsUnderWay => _request is not null;

    public void Begin(RestoreRequest request)
    {
        if (IsUnderWay)
        {
            core.End(request, RequestEnd.Busy);
        }
        else
        {
            _request = request;
        }
    }

    /// <summary>Asks for the snapshot as soon as nothing is uncommitted.</summary>
    public void Flush()
    {
        if (_request is null || _mark is not null || core.Commit < core.Log.Last)
        {
            return;
        }

        var index = LogIndex.Max(core.Log.Last, _request.After).Next;
        _mark = new SnapshotMark(index, core.Term, core.Configuration, core.Configurations.LatestIndex);
        core.Effects.RestoredSnapshots.Add((_request, _mark));
    }

    /// <summary>Adopts the restored snapshot once it is durable.</summary>
    /// <returns>
    /// Whether the snapshot was adopted. If so, the caller must append the entry that completes the request.
    /// </returns>
    public bool TryAdopt(RaftInput.RestoreReady ready)
    {
        if (ready.Request != _request || _mark is null)
        {
            return false; // The request is from an earlier term, and has already failed.
        }

        Invariant.Check(core.Commit == core.Log.Last, "Nothing is appended while a state is being restored.");
        var (request, mark) = (_request, _mark);
        (_request, _mark) = (null, null);
        if (ready.Snapshot is null)
        {
            core.End(request, RequestEnd.Rejected);
            return false;
        }

        core.Restore(mark, ready.Snapshot);
        return true;
    }

    /// <summary>Fails the pending restore, because the leadership is lost.</summary>
    public void Lost()
    {
        if (_request is not null)
        {
            core.End(_request, RequestEnd.LeadershipLost);
        }
    }
}
