using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Limits;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.AgentCommands;
using Praetor.Model.Catalog;
using Praetor.Model.Drains;
using Praetor.Model.Events;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.Journal;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.AgentCommands;

/// <summary>Passes commands to agents, which have no port on which a server could call them.</summary>
/// <remarks>
/// 1. The leader checks the caller's permissions and keeps the command. The caller's token is not passed on.
/// 2. A gossip event wakes the agent. The event contains only the node's name, so a forged event causes only one call
///    that finds no command.
/// 3. The agent fetches the command with its own token, and reports the result with its next call. The leader then
///    responds to the caller. A drain also waits until the catalog shows it, and counts against other drains until then.
/// </remarks>
internal sealed class AgentCommandHandlers(
    GossipPool lan,
    StateStore store,
    JournalNotes journal,
    IIdSource ids,
    TimeProvider time
)
{
    // Gossip may lose an event. All attempts together stay below the timeouts of calls and of reverse proxies.
    private const int Attempts = 10;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(3);

    // The agent usually writes a maintenance check to the catalog before it reports its result.
    private const int CatalogPolls = 50;
    private static readonly TimeSpan CatalogPollInterval = TimeSpan.FromMilliseconds(100);

    private const string TooMany = "Too many commands are waiting for their agents";

    // Makes one step of counting the instances and queueing a drain.
    private readonly Lock _drainGate = new();
    private readonly PendingAgentCommands _pending = new();

    // A cancelled command frees its slot, but has still sent an event to all members. Above this rate, the commands of
    // tokens without operator:write are rejected.
    private readonly TokenBucket _rate = new(perSecond: 5, burst: 100, time);

    public void AddTo(MethodTable table)
    {
        table.Add(AgentCommandMethods.Submit, ServedBy.Leader, SubmitAsync);
        table.Add(AgentCommandMethods.Next, ServedBy.Leader, NextAsync);
    }

    private async ValueTask<RpcResult<EmptyReply>> SubmitAsync(
        AgentCommandRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        // 1. Authorize the command and queue it.
        var command = request.Command with
        {
            ID = ids.NewUuid(),
        };
        if (ValidateSubmission(command, caller.Permissions) is { } error)
        {
            return error;
        }

        if (command.Action == AgentCommandActions.ForceLeave)
        {
            if (lan.View.Find(command.Node) is not null)
            {
                await journal.RecordAgentCommandAsync(command, caller.Author);
                await lan.ForceLeaveAsync(command.Node, prune: false, cancellationToken);
            }

            return EmptyReply.Empty;
        }

        if (command.Action == AgentCommandActions.Drain)
        {
            return await DrainAsync(command, caller, cancellationToken);
        }

        return TryQueue(command, caller.Permissions) is { } result
            ? await DeliverAsync(command, result, caller, cancellationToken)
            : new RpcError(RpcErrorCode.NotReady, TooMany);
    }

    /// <summary>
    /// A drain that the catalog already shows is only evaluated again. Two drains cannot both pass that evaluation at
    /// each other's expense, even under two leaders: the state that shows the later drain also shows the earlier one.
    /// </summary>
    private async ValueTask<RpcResult<EmptyReply>> DrainAsync(
        AgentCommand drain,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        TaskCompletionSource<string>? result;
        lock (_drainGate)
        {
            var pending = _pending.ListDrains();
            var view = store.View();
            if (
                new DrainRules(view, pending).Evaluate(drain, it => caller.Permissions.CanReadService(it)) is
                { } rejection
            )
            {
                return rejection;
            }

            if (DrainRules.IsInCatalog(drain, view))
            {
                return EmptyReply.Empty;
            }

            result = TryQueue(drain, caller.Permissions);
        }

        return result is null
            ? new RpcError(RpcErrorCode.Conflict, $"{DrainTexts.MustWait}. {TooMany}")
            : await DeliverAsync(drain, result, caller, cancellationToken);
    }

    private TaskCompletionSource<string>? TryQueue(AgentCommand command, Authorizer permissions)
    {
        var isOperator = permissions.Allows(AclResource.Operator, AclAccess.Write, "");
        return isOperator || _rate.TryTake() ? _pending.TryAdd(command, permissions.AccessorId, isOperator) : null;
    }

    private async ValueTask<RpcResult<EmptyReply>> DeliverAsync(
        AgentCommand command,
        TaskCompletionSource<string> result,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!NamesInstanceOfOtherService(command))
            {
                await journal.RecordAgentCommandAsync(command, caller.Author);
            }

            var outcome = await WakeUntilAsync(command.Node, result.Task, cancellationToken);
            return outcome.Error is null && command.Action == AgentCommandActions.Drain
                ? await WaitForCatalogAsync(command, cancellationToken)
                : outcome;
        }
        finally
        {
            _pending.Remove(command);
        }
    }

    private async ValueTask<RpcResult<EmptyReply>> WaitForCatalogAsync(
        AgentCommand drain,
        CancellationToken cancellationToken
    )
    {
        for (var poll = 0; poll < CatalogPolls; poll++)
        {
            if (DrainRules.IsInCatalog(drain, store.View()))
            {
                return EmptyReply.Empty;
            }

            await Task.Delay(CatalogPollInterval, time, cancellationToken);
        }

        return new RpcError(
            RpcErrorCode.NoResponse,
            "The agent has started maintenance mode, but has not written it to the catalog. Read the agent's log"
        );
    }

    private RpcError? ValidateSubmission(AgentCommand command, Authorizer permissions)
    {
        if (command.Fault() is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        if (Authorize(command, permissions) is { } denial)
        {
            return denial;
        }

        return ValidateMember(command);
    }

    /// <summary>
    /// Requires the same permissions as the agent's own API. The errors reveal whether a node exists, so the caller
    /// must be allowed to read the node. A new instance is stored on the node's disk and makes the agent open
    /// connections, so registering requires write permission for the node.
    /// </summary>
    private RpcError? Authorize(AgentCommand command, Authorizer permissions)
    {
        if (command.Action == AgentCommandActions.ForceLeave)
        {
            return permissions.Require(AclResource.Operator, AclAccess.Write);
        }

        if (command.Action == AgentCommandActions.Register)
        {
            if (permissions.RequireNodeWrite(command.Node) is { } nodeDenial)
            {
                return nodeDenial;
            }

            var instance = new NodeService { ID = command.ServiceID, Service = command.ServiceName };
            return new CatalogWritePermissions(permissions, store.View()).WriteService(command.Node, instance);
        }

        if (command.ServiceID.Length == 0)
        {
            return permissions.RequireNodeWrite(command.Node);
        }

        if (permissions.RequireServiceWrite(command.ServiceName) is { } serviceDenial)
        {
            return serviceDenial;
        }

        // A deployment needs no node permission to drain an instance that really is on the node.
        return
            command.Action == AgentCommandActions.Drain
            && store.View().FindService(command.Node, command.ServiceID, peer: "")?.Service == command.ServiceName
            ? null
            : permissions.Require(AclResource.Node, AclAccess.Read, command.Node);
    }

    private RpcError? ValidateMember(AgentCommand command)
    {
        var isLeave = command.Action == AgentCommandActions.ForceLeave;
        if (lan.View.Find(command.Node) is not { Status: MemberStatus.Alive } member)
        {
            return isLeave ? null : new RpcError(RpcErrorCode.NotReady, "No agent is running on the node");
        }

        if (isLeave)
        {
            return RpcError.Invalid("The agent on the node is still running and would rejoin. Stop the agent first");
        }

        if (MemberVersion.IsPraetor(member.Tags))
        {
            return null;
        }

        // The web UI recognizes this text, and then shows the command to run on the node.
        return new RpcError(
            RpcErrorCode.UnknownMethod,
            "The node runs a Consul agent, which does not support agent commands"
        );
    }

    /// <summary>
    /// The agent rejects such a command. The command must not appear in the history of an instance that the caller may
    /// not write.
    /// </summary>
    private bool NamesInstanceOfOtherService(AgentCommand command) =>
        command.Action != AgentCommandActions.Register
        && store.View().FindService(command.Node, command.ServiceID, peer: "") is { } instance
        && instance.Service != command.ServiceName;

    // 2. Wake the agent with gossip events until it reports a result.
    private async ValueTask<RpcResult<EmptyReply>> WakeUntilAsync(
        string node,
        Task<string> result,
        CancellationToken cancellationToken
    )
    {
        var payload = Encoding.UTF8.GetBytes(node);
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            if (
                await lan.FireEventAsync(
                    PoolEventNames.AgentCommandWaits,
                    payload,
                    coalesces: false,
                    cancellationToken
                ) is
                { } fault
            )
            {
                return new RpcError(RpcErrorCode.Internal, fault);
            }

            if (await Task.WhenAny(result, Task.Delay(RetryInterval, time, cancellationToken)) == result)
            {
                return await result is { Length: > 0 } error
                    ? new RpcError(RpcErrorCode.Unknown, error)
                    : EmptyReply.Empty;
            }

            cancellationToken.ThrowIfCancellationRequested();
        }

        return new RpcError(
            RpcErrorCode.NoResponse,
            "The agent has not confirmed the command. Check that it is running, and that its agent token has node:write for its node"
        );
    }

    // 3. Accept the agent's result, and return its next command.
    private ValueTask<RpcResult<NextAgentCommandReply>> NextAsync(
        NextAgentCommandRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ValueTask.FromResult<RpcResult<NextAgentCommandReply>>(
            caller.Permissions.RequireNodeWrite(request.Node) is { } denial
                ? denial
                : new NextAgentCommandReply
                {
                    Command = ForAgent(_pending.Next(request with { Error = ChangeEvents.Shortened(request.Error) })),
                }
        );

    /// <summary>For the agent, an admitted drain is only a maintenance mode with a recognizable reason.</summary>
    private static AgentCommand? ForAgent(AgentCommand? command) =>
        command is { Action: AgentCommandActions.Drain, Reason: var reason }
            ? command with
            {
                Action = AgentCommandActions.StartMaintenance,
                Reason = DrainTexts.IsDrain(reason) ? reason : $"{DrainTexts.ReasonPrefix} {reason}".TrimEnd(),
            }
            : command;
}
