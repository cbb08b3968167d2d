using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Consensus.Driver;
using Praetor.Model.Journal;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Fetches the events that a snapshot has replaced from one other server, so that replacing all servers does not erase
/// the history. A failure only leaves the history shorter.
/// </summary>
internal sealed partial class JournalCopy(
    JournalRecorder journal,
    StateStore store,
    RaftNode raft,
    ServerDirectory directory,
    ServerSettings settings,
    ServerSeams seams
)
{
    // After a start, gossip needs some seconds to find the other servers.
    private const int RoundsMax = 10;
    private static readonly TimeSpan RoundPause = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PageTimeMax = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = seams.Loggers.CreateLogger<JournalCopy>();

    /// <summary>Adds the method that other servers call with their shared secret. Its reply is not filtered.</summary>
    public void AddTo(MethodTable table) =>
        table.Add(
            JournalMethods.Copy,
            ServedBy.AnyServer,
            (request, caller, _) =>
                ValueTask.FromResult(
                    caller.Permissions.Require(AclResource.Acl, AclAccess.Write)
                        ?? (
                            settings.Journal.IsOn
                                ? JournalPages.Read(journal.View, request)
                                : RpcError.Invalid("the server's journal is disabled")
                        )
                )
        );

    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            var index = await journal.Gaps.ReadAsync(stopping);
            journal.FillGap(index, await FetchFromAnyAsync(index, stopping), store.View);
        }
    }

    private async Task<SavedJournal?> FetchFromAnyAsync(ulong index, CancellationToken stopping)
    {
        var error = "no other Praetor server is known";
        for (var round = 0; round < RoundsMax && !journal.Gaps.TryPeek(out _); round++)
        {
            foreach (var server in ListSources())
            {
                if ((await FetchAsync(server, index, stopping)).TryGet(out var earlier, out var failure))
                {
                    LogCopied(_logger, server.Name, index);
                    return earlier;
                }

                error = $"{server.Name}: {failure.Text}";
            }

            await Task.Delay(RoundPause, seams.Time, stopping);
        }

        LogNotCopied(_logger, index, error);
        return null;
    }

    /// <summary>Only Raft peers get the servers' secret, because any member can claim to be a server in gossip.</summary>
    private List<ServerMember> ListSources() =>
        [
            .. from peer in raft.View.Configuration.Servers
            let known = directory.Find(peer)
            where known is { IsAlive: true, Server.IsPraetor: true }
            where known.Server.Name != settings.NodeName && known.Server.Address.Address == peer.Address
            select known.Server,
        ];

    private async Task<RpcResult<SavedJournal>> FetchAsync(ServerMember server, ulong index, CancellationToken stopping)
    {
        List<SavedEvents> queues = [];
        IReadOnlyDictionary<string, string>? subjects = null;
        for (var queue = 0; queue < EventGroups.Count; queue++)
        {
            var request = new JournalCopyRequest
            {
                Token = store.View().ServerSecret,
                SnapshotIndex = index,
                Queue = queue,
            };
            List<JournalEvent> events = [];
            while (queues.Count == queue)
            {
                if (!(await CallAsync(server, request, stopping)).TryGet(out var reply, out var error))
                {
                    return error;
                }

                subjects ??= reply.Subjects;
                events.InsertRange(0, reply.Page.Events ?? []);
                if (!reply.HasOlder || reply.Page.Events is not [var oldest, ..])
                {
                    queues.Add(reply.Page with { Events = events });
                }
                else if (events.Sum(EventQueue.EstimateBytes) > settings.Journal.BytesMax)
                {
                    // The other server has a larger journal than this one.
                    queues.Add(new() { KnownSince = oldest.Time, Events = events });
                }
                else
                {
                    request = request with { BeforeIndex = oldest.Index, BeforePart = oldest.Part };
                }
            }
        }

        return new SavedJournal
        {
            Index = index,
            Queues = queues,
            Subjects = subjects,
        };
    }

    private ValueTask<RpcResult<JournalCopyReply>> CallAsync(
        ServerMember server,
        JournalCopyRequest request,
        CancellationToken stopping
    ) =>
        CallDeadline.RunAsync(
            ended => seams.Remote.CallAsync(server.Address, JournalMethods.Copy, request, ended),
            PageTimeMax,
            seams.Time,
            stopping
        );

    [LoggerMessage(
        LogLevel.Information,
        "Copied the change history from another server: server={Server} index={Index}"
    )]
    private static partial void LogCopied(ILogger logger, string server, ulong index);

    // This is no warning, because no server has the earlier events after an operator has restored a snapshot.
    [LoggerMessage(
        LogLevel.Information,
        "This server's change history begins after a snapshot, because no other server has sent the earlier events: index={Index} error={Error}"
    )]
    private static partial void LogNotCopied(ILogger logger, ulong index, string error);
}
