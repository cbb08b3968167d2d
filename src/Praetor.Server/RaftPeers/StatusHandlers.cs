using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;

namespace Praetor.Server.RaftPeers;

/// <summary>Handles the <c>Status.*</c> methods for the leader and the Raft peers, which need no permissions.</summary>
internal sealed class StatusHandlers(RaftNode raft, ServerId local, StateQuota quota)
{
    public void AddTo(MethodTable table)
    {
        Add(StatusMethods.Ping, static () => new EmptyReply());
        Add(StatusMethods.Leader, () => raft.View.Leader?.Address ?? "");
        Add(StatusMethods.Peers, Peers);
        Add(StatusMethods.RaftStats, Stats);
        Add(StatusMethods.RaftServerIds, ServerIds);

        void Add<TRequest, TReply>(RpcMethod<TRequest, TReply> method, Func<TReply> response) =>
            table.Add(
                method,
                ServedBy.AnyServer,
                (_, _, _) => ValueTask.FromResult(RpcResult.Success(response())),
                resolvesToken: false
            );
    }

    private IReadOnlyList<string>? Peers() => [.. raft.View.Configuration.Servers.Select(server => server.Address)];

    private IReadOnlyList<string>? ServerIds() =>
        [.. raft.View.Configuration.Servers.Select(server => server.Id.Value)];

    private RaftStatsReply Stats()
    {
        var view = raft.View;
        return new RaftStatsReply
        {
            LastContact =
                view.IsLeader ? "0"
                : view.LastContact is { } contact ? GoDuration.From(contact).ToString()
                : "never",
            LastTerm = view.LastLogTerm.Value,
            LastIndex = view.LastLog.Value,
            ID = local.Value,
            Voters = view.Configuration.VoterCount,
            RaftClusterID = raft.Identity.Id?.Text ?? "",
            StateQuotaBytes = quota.OwnBytesMax,
        };
    }
}
