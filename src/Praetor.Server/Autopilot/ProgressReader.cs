using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.Autopilot;

/// <summary>Reads the last log index and term of every Raft peer with <c>Status.RaftStats</c>. Thread-safe.</summary>
internal sealed class ProgressReader(
    RaftNode raft,
    ServerId local,
    ServerDirectory directory,
    IRemoteServers remote,
    StateQuota quota,
    ServerSettings settings,
    TimeProvider time
)
{
    // A server that takes longer counts as unhealthy.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(1);

    /// <summary>Returns the progress of this server and of the servers that responded in time.</summary>
    public async ValueTask<IReadOnlyDictionary<ServerId, RaftProgress>> ReadAsync(
        ServerConfiguration raftPeers,
        CancellationToken cancellationToken
    )
    {
        var view = raft.View;
        var contact = view.LastContact is { } last ? GoDuration.From(last) : (GoDuration?)null;
        var found = new SortedList<ServerId, RaftProgress>(ServerId.Ordinal)
        {
            [local] = new RaftProgress(contact, view.LastLogTerm.Value, view.LastLog.Value),
        };
        var others = raftPeers.Servers.Where(it => it.Id != local).ToList();
        var responses = await Task.WhenAll(others.Select(it => RequestAsync(it, cancellationToken)));
        for (var i = 0; i < others.Count; i++)
        {
            if (responses[i] is { } progress)
            {
                found[others[i].Id] = progress;
            }
        }

        UpdateQuota(others.Where(static it => it.Suffrage == Suffrage.Voter), found);
        return found;
    }

    /// <summary>
    /// Updates the smallest quota among the voters. The quota does not rise while a voter fails to respond, because
    /// that voter may have the least memory.
    /// </summary>
    private void UpdateQuota(IEnumerable<RaftServer> voters, SortedList<ServerId, RaftProgress> responses) =>
        quota.SmallestVoter = voters
            .Select(it =>
                responses.TryGetValue(it.Id, out var progress)
                    ? new StateQuota.Voter(directory.Find(it)?.Server.Name ?? it.Address, progress.StateQuotaBytes)
                    : quota.SmallestVoter
            )
            .Where(static it => it?.BytesMax > 0)
            .MinBy(static it => it?.BytesMax);

    private async Task<RaftProgress?> RequestAsync(RaftServer server, CancellationToken cancellationToken)
    {
        var address =
            directory.Find(server)?.Server.Address
            ?? new ServerAddress("", settings.Datacenter, server.Address, UsesTls: false);
        var result = await CallDeadline.RunAsync(
            ended => remote.CallAsync(address, StatusMethods.RaftStats, new EmptyRequest(), ended),
            ResponseTimeMax,
            time,
            cancellationToken
        );
        // Check the ID. Otherwise a member that relays its port to a real server would look healthy and be promoted to
        // voter.
        return result.TryGet(out var reply, out _) && (reply.ID.Length == 0 || reply.ID == server.Id.Value)
            ? RaftProgress.FromStats(reply)
            : null;
    }
}
