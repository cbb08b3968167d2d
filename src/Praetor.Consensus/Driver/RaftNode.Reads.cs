using System.Threading.Channels;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Driver;

// Linearizable reads (thesis, 6.4).
public sealed partial class RaftNode
{
    /// <summary>
    /// Confirms with a majority that this server still leads (Consul's VerifyLeader), and waits until its state has
    /// applied all entries that were committed before the call. A subsequent read is linearizable.
    /// </summary>
    public async ValueTask<ReadOutcome> ReadIndexAsync(CancellationToken cancellationToken)
    {
        _metrics.LeadershipInDoubt();
        using var span = Spans.Begin("raft.verify_leader");
        var read = new PendingRead();
        return await SubmitAsync(read, read.Completion, cancellationToken);
    }

    /// <summary>
    /// Waits until this follower has applied the index that <see cref="ReadIndexAsync"/> returned on its leader: a read
    /// that began before the leader was asked is then linearizable here too.
    /// </summary>
    /// <param name="index">The read index.</param>
    /// <param name="term">
    /// The leader's term, which the entry at a read index always has. The index alone is not enough: a former leader
    /// that restored a snapshot which the others never received has higher indexes than they, and another state.
    /// </param>
    /// <param name="cancellationToken">Ends the wait, which has no limit of its own.</param>
    /// <returns>False if the node is stopping.</returns>
    public async ValueTask<bool> AwaitAppliedAsync(LogIndex index, Term term, CancellationToken cancellationToken)
    {
        var read = new PendingRead();
        try
        {
            await Started(_apply).AddAsync(new ApplyJob.CompleteWhenApplied(index, term, read), cancellationToken);
        }
        catch (ChannelClosedException)
        {
            return false;
        }

        return (await CancellableWait.WaitAsync(read.Completion, cancellationToken)).IsConfirmed;
    }
}
