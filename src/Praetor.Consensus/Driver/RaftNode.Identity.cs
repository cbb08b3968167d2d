using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Identity;
using Praetor.Consensus.Log;
using Praetor.Foundation.Ids;

namespace Praetor.Consensus.Driver;

public sealed partial class RaftNode
{
    private SenderCheck? _senders;

    /// <summary>The cluster that this server belongs to. The node's owner runs <see cref="RaftIdentity.SaveAsync"/>.</summary>
    public RaftIdentity Identity { get; } =
        new(seams.Disk, options.DirectoryPath, seams.Time, seams.Loggers.CreateLogger<RaftNode>());

    /// <summary>
    /// Gives the cluster an ID if no peer has one and all peers support one. Otherwise it does nothing, so the leader
    /// calls it periodically. Do not call it during a change of the Raft configuration.
    /// </summary>
    /// <remarks>
    /// A majority is not enough. After a rollback and a second upgrade, only one peer may remember the ID. If two
    /// leaders propose an ID, every server adopts the one that is first in the log.
    /// </remarks>
    public async ValueTask TryCreateClusterIdAsync(Random random, CancellationToken cancellationToken)
    {
        if (!ServesNewest || Identity.Id is not null || !Started(_senders).AreAllWithoutId(View.Configuration))
        {
            return;
        }

        var id = RaftClusterId.Create(random);
        if (View.Configuration.Servers is [_])
        {
            Identity.Adopt(id); // A single server needs no agreement, and its log keeps the indexes of Consul's.
            return;
        }

        await ProposeAsync(Encoding.ASCII.GetBytes(id.Text), LogEntryType.Barrier, cancellationToken);
    }

    /// <summary>
    /// Accepts a leader that sends no Raft cluster ID and is not in this server's configuration, because another server
    /// of this cluster follows that leader.
    /// </summary>
    /// <param name="address">The leader's Raft address. Null withdraws the confirmation.</param>
    public void ConfirmLeader(string? address) => Started(_senders).ConfirmLeader(address);

    /// <summary>Waits until the leader of another cluster contacts this server as one of its Raft peers.</summary>
    public async ValueTask<RaftServer> WaitForRejectedLeaderAsync(CancellationToken stopping)
    {
        var leaders = Started(_senders).RejectedLeaders;
        while (true)
        {
            await leaders.WaitToReadAsync(stopping);
            if (leaders.TryRead(out var leader))
            {
                return leader;
            }
        }
    }
}
