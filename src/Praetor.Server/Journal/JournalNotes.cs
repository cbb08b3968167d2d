using Praetor.Acl.Authorizer;
using Praetor.Model.AgentCommands;
using Praetor.Model.Journal;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;

namespace Praetor.Server.Journal;

/// <summary>
/// Proposes journal events that change no record. A failed proposal is not retried, because the leader has then lost
/// its term or is overloaded.
/// </summary>
internal sealed class JournalNotes(Proposals proposals, ServerSettings settings)
{
    public void AddTo(LeaderTasks tasks)
    {
        if (settings.Journal.IsOn)
        {
            var elected = new JournalEvent
            {
                Kind = JournalKinds.Leader,
                Action = "elected",
                Name = settings.NodeName,
                Node = settings.NodeName,
            };
            tasks.Add(
                "journal",
                term => proposals.ProposeAsync(MessageType.Journal, elected, CommandAuthor.None, term).AsTask()
            );
        }
    }

    /// <summary>
    /// Records who requested an agent command, because the agent writes the effects with a different token.
    /// </summary>
    public async ValueTask RecordAgentCommandAsync(AgentCommand command, CommandAuthor author)
    {
        if (settings.Journal.IsOn)
        {
            var isOfNode = command.ServiceID.Length == 0 || command.Action == AgentCommandActions.ForceLeave;
            var requested = new JournalEvent
            {
                Kind = isOfNode ? JournalKinds.Node : JournalKinds.Service,
                Action = "requested",
                Name = isOfNode ? command.Node : command.ServiceID,
                Node = command.Node,
                Service = isOfNode ? "" : command.ServiceName,
                Detail = command.Action,
            };
            await proposals.ProposeAsync(MessageType.Journal, requested, author, CancellationToken.None);
        }
    }

    public async ValueTask RestoredAsync(string snapshotId, Authorizer permissions)
    {
        if (settings.Journal.IsOn)
        {
            var author = settings.Acl.Enabled ? new CommandAuthor(permissions.AccessorId) : CommandAuthor.None;
            var restored = new JournalEvent
            {
                Kind = JournalKinds.Snapshot,
                Action = "restored",
                Name = ChangeEvents.Shortened(snapshotId),
            };
            await proposals.ProposeAsync(MessageType.Journal, restored, author, CancellationToken.None);
        }
    }
}
