using Praetor.Acl.Authorizer;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Autopilot;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Handles the <c>Operator.*</c> methods for Raft and autopilot, which require <c>operator</c> permissions.
/// </summary>
internal sealed class OperatorHandlers(
    RaftNode raft,
    StateStore store,
    Proposals proposals,
    ServerDirectory directory,
    ProgressReader progress,
    AutopilotDuty autopilot
)
{
    private const string RaftProtocol = "3";

    public void AddTo(MethodTable table)
    {
        table.Add(OperatorMethods.RaftGetConfiguration, ServedBy.LeaderWithoutState, RaftGetConfigurationAsync);
        table.Add(OperatorMethods.RaftRemovePeerByID, ServedBy.Leader, RemoveByIdAsync);
        table.Add(OperatorMethods.RaftRemovePeerByAddress, ServedBy.Leader, RemoveByAddressAsync);
        table.Add(OperatorMethods.TransferLeader, ServedBy.Leader, TransferLeaderAsync);
        table.Add(OperatorMethods.AutopilotGetConfiguration, ServedBy.Leader, GetConfigurationAsync);
        table.Add(OperatorMethods.AutopilotSetConfiguration, ServedBy.Leader, SetConfigurationAsync);
        table.Add(OperatorMethods.ServerHealth, ServedBy.Leader, ServerHealthAsync);
        table.Add(OperatorMethods.AutopilotState, ServedBy.Leader, AutopilotStateAsync);
    }

    private async ValueTask<RpcResult<RaftConfiguration>> RaftGetConfigurationAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (AuthorizeRead(caller) is { } denial)
        {
            return denial;
        }

        var view = raft.View;
        var responses = await progress.ReadAsync(view.Configuration, cancellationToken);
        return new RaftConfiguration
        {
            Servers =
            [
                .. view.Configuration.Servers.Select(server => new RaftServerEntry
                {
                    ID = server.Id.Value,
                    Node = directory.Find(server)?.Server.Name ?? RaftServerEntry.UnknownNode,
                    Address = server.Address,
                    Leader = server.Id == view.Leader?.Id,
                    ProtocolVersion = RaftProtocol,
                    Voter = server.Suffrage == Suffrage.Voter,
                    LastIndex = responses.TryGetValue(server.Id, out var now)
                        ? now.LastIndex
                        : FindLastIndex(server.Id),
                }),
            ],
        };
    }

    /// <summary>The last known log index of a server that does not respond.</summary>
    private ulong FindLastIndex(ServerId server) =>
        autopilot.Health?.Servers.FirstOrDefault(it => it.Server.Id == server)?.Progress.LastIndex ?? 0;

    private ValueTask<RpcResult<EmptyReply>> RemoveByIdAsync(
        RaftPeerRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) => RemoveAsync($"id {GoQuote.Quote(request.ID)}", it => it.Id.Value == request.ID, caller, cancellationToken);

    private ValueTask<RpcResult<EmptyReply>> RemoveByAddressAsync(
        RaftPeerRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        RemoveAsync(
            $"address {GoQuote.Quote(request.Address)}",
            it => it.Address == request.Address,
            caller,
            cancellationToken
        );

    private async ValueTask<RpcResult<EmptyReply>> RemoveAsync(
        string what,
        Func<RaftServer, bool> isIt,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (AuthorizeWrite(caller) is { } denial)
        {
            return denial;
        }

        return raft.View.Configuration.Servers.FirstOrDefault(isIt) is { } server
            ? Reply(await raft.RemoveServerAsync(server.Id, cancellationToken))
            : RpcError.Invalid($"{what} was not found in the Raft configuration");
    }

    private async ValueTask<RpcResult<EmptyReply>> TransferLeaderAsync(
        RaftPeerRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (AuthorizeWrite(caller) is { } denial)
        {
            return denial;
        }

        var view = raft.View;
        if (request.ID.Length == 0)
        {
            return view.Configuration.VoterCount > 1
                ? Reply(await raft.TransferLeadershipAsync(null, cancellationToken))
                : RpcError.Invalid("cannot find peer");
        }

        var target = new ServerId(request.ID);
        if (view.Configuration.Find(target) is null)
        {
            return RpcError.Invalid($"Could not find address for server id {request.ID}");
        }

        if (target == view.Leader?.Id)
        {
            return RpcError.Invalid("cannot transfer leadership to itself");
        }

        if (!view.Configuration.IsVoter(target))
        {
            return RpcError.Invalid($"cannot transfer leadership to server {request.ID}, because it is not a voter");
        }

        return Reply(await raft.TransferLeadershipAsync(target, cancellationToken));
    }

    private ValueTask<RpcResult<AutopilotConfig>> GetConfigurationAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult<RpcResult<AutopilotConfig>>(
            AuthorizeRead(caller) is { } denial ? denial
            : store.View().AutopilotConfig(null).Value is { } config ? config
            : new RpcError(RpcErrorCode.NotReady, "autopilot config not initialized yet")
        );

    private async ValueTask<RpcResult<bool>> SetConfigurationAsync(
        AutopilotSetConfigRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (AuthorizeWrite(caller) is { } denial)
        {
            return denial;
        }

        var result = await proposals.ProposeConditionalAsync(
            MessageType.Autopilot,
            request,
            caller.Author,
            cancellationToken
        );
        // Consul returns false for a write without check-and-set.
        return result.TryGet(out var isDone, out var error) ? request.CompareAndSet && isDone : error;
    }

    private ValueTask<RpcResult<ServerHealthReply>> ServerHealthAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult<RpcResult<ServerHealthReply>>(
            AuthorizeRead(caller) is { } denial ? denial
            : autopilot.Health is { } health ? AutopilotReplies.Health(health)
            // A new leader has no health report yet. This error causes a retry.
            : RpcError.NoLeader
        );

    private ValueTask<RpcResult<AutopilotState>> AutopilotStateAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult<RpcResult<AutopilotState>>(
            AuthorizeRead(caller) is { } denial ? denial
            : autopilot.Health is { } health ? AutopilotReplies.State(health, store.View())
            : RpcError.NoLeader
        );

    private static RpcError? AuthorizeRead(Caller caller) =>
        caller.Permissions.Require(AclResource.Operator, AclAccess.Read);

    private static RpcError? AuthorizeWrite(Caller caller) =>
        caller.Permissions.Require(AclResource.Operator, AclAccess.Write);

    private static RpcResult<EmptyReply> Reply(ClusterChangeStatus status) =>
        status switch
        {
            ClusterChangeStatus.Done => new EmptyReply(),
            ClusterChangeStatus.NotLeader => RpcError.NoLeader,
            ClusterChangeStatus.LeadershipLost => new RpcError(
                RpcErrorCode.Interrupted,
                "leadership lost while committing the configuration"
            ),
            ClusterChangeStatus.Busy => new RpcError(
                RpcErrorCode.Conflict,
                "another Raft configuration change or leadership transfer is not finished yet, try again"
            ),
            ClusterChangeStatus.Rejected => RpcError.Invalid(
                "the Raft configuration would have no voter, or would not change"
            ),
            ClusterChangeStatus.Stopped => RpcError.RaftStopped,
            _ => throw new Foundation.InvariantException($"Unknown status {status}."),
        };
}
