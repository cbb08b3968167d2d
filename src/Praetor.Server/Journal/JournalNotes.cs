using Praetor.Acl.Authorizer;
using Praetor.Model.Journal;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;

namespace Praetor.Server.Journal;

/// <summary>Proposes the events that change no record. One that fails is not repeated: the leader has lost its term, or is overloaded.</summary>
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
            tasks.Add("journal", term => proposals.ProposeAsync(MessageType.Journal, elected, term).AsTask());
        }
    }

    public async ValueTask RestoredAsync(string snapshotId, Authorizer author)
    {
        if (settings.Journal.IsOn)
        {
            CommandAuthor.Set(settings.Acl.Enabled ? author.AccessorId : "");
            var restored = new JournalEvent
            {
                Kind = JournalKinds.Snapshot,
                Action = "restored",
                Name = ChangeEvents.Shortened(snapshotId),
            };
            await proposals.ProposeAsync(MessageType.Journal, restored, CancellationToken.None);
        }
    }
}
