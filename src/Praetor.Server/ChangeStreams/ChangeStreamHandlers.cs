using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.ChangeStreams;

/// <summary>Serves the change stream from this server's history, one reply for each call.</summary>
/// <remarks>
/// 1. The server waits until it has a valid epoch and its history has the cursor's index and the token's last change.
/// 2. It builds the reply, and starts again if the token's rules have changed meanwhile.
/// 3. If the reply is empty and the request may block, the server waits for a write to the subject and starts again.
/// </remarks>
internal sealed class ChangeStreamHandlers(
    ChangeStreamHistory history,
    HistoryEpochs epochs,
    RaftNode raft,
    TokenResolver tokens,
    TokenAges ages,
    ChangeStreamMetrics metrics,
    TimeProvider time,
    CancellationToken stopping
)
{
    // A healthy follower lags by a few of these intervals at most.
    private static readonly TimeSpan LagInterval = TimeSpan.FromMilliseconds(20);

    // A client agent repeats the call at another server after this code.
    private static readonly RpcError Stopping = new(RpcErrorCode.Interrupted, "the server is stopping");

    private static readonly RpcError Lagging = new(
        RpcErrorCode.NotReady,
        "This server has not yet reached the index of the cursor. Resume later or at another agent, or start without a cursor"
    );

    public void AddTo(MethodTable table) =>
        table.Add(
            ChangeStreamMethods.Read,
            ServedBy.Leader,
            (request, caller, cancellationToken) =>
                request.Service.Length > 0
                    ? ReadAsync(
                        history.Instances,
                        new ServiceSubject(request.Service),
                        request,
                        caller.Permissions,
                        cancellationToken
                    )
                    : ReadAsync(
                        history.Entries,
                        new PrefixSubject(request.Prefix, tokens.Settings),
                        request,
                        caller.Permissions,
                        cancellationToken
                    )
        );

    private async ValueTask<RpcResult<ChangeStreamReply>> ReadAsync<T>(
        TableHistory<T> table,
        ChangeStreamSubject<T> subject,
        ChangeStreamRequest request,
        Authorizer permissions,
        CancellationToken cancellationToken
    )
        where T : class
    {
        using var deadline = new ResettableTimeout(ChangeStreamRequest.WaitMax, time, cancellationToken);
        using var stopped = stopping.Register(() => deadline.Restart(TimeSpan.Zero));
        var cursor = request.Cursor;
        var indexMin = cursor?.Index ?? 0;

        // Found once for each set of rules, so that an edit that keeps the rules does not reset a waiting stream.
        ulong? grantIndex = null;
        while (!stopping.IsCancellationRequested)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (subject.RequireList(permissions) is { } denial)
            {
                return denial;
            }

            if (TryRead() is not { } reply)
            {
                if (
                    !(await CatchUpAsync(table, request, permissions, grantIndex ?? 0, cancellationToken)).TryGet(
                        out indexMin,
                        out var failure
                    )
                )
                {
                    return failure;
                }

                continue;
            }

            if (!(await tokens.ResolveAsync(request.Token, cancellationToken)).TryGet(out var current, out var error))
            {
                return error;
            }

            if (!current.HasSameRules(permissions))
            {
                permissions = current;
                grantIndex = null;
            }
            else if (reply is { State: null, Changes: null } && request.MinQueryIndex > 0 && !deadline.IsOver)
            {
                metrics.BeginWait();
                cursor = reply.CreateCursor(
                    await history.WaitAsync(table, subject.WaitKey, reply.Index, deadline.Token)
                );
                metrics.EndWait();
            }
            else
            {
                metrics.RecordReply(reply);
                return reply with { KnownLeader = raft.KnowsLeader, LastContact = GoDuration.From(raft.StateAge) };
            }
        }

        return Stopping;

        ChangeStreamReply? TryRead()
        {
            if (history.FindWindow(table, cursor?.Index ?? 0) is not { } window || window.Index < indexMin)
            {
                return null;
            }

            grantIndex ??= ages.FindGrantIndex(permissions, window.Index);
            if (window.Index < grantIndex)
            {
                // The history advances only after a batch of writes. Its state is still from before the permissions.
                return null;
            }

            var reader = new HistoryReader<T>(window, subject, permissions, history.ChangeBytesMax);
            return reader.Read(cursor, request.StateAfter, grantIndex.Value);
        }
    }

    /// <summary>Performs step 1, and returns the index that the server had to reach.</summary>
    private async ValueTask<RpcResult<ulong>> CatchUpAsync<T>(
        TableHistory<T> table,
        ChangeStreamRequest request,
        Authorizer permissions,
        ulong grantIndex,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var (index, epoch) = (request.Cursor?.Index ?? 0, request.Cursor?.Epoch ?? 0);
        var leaderIndex = 0UL;
        if (history.FindWindow(table, index)?.Epoch != epoch)
        {
            // Only the leader can tell whether this server lacks the cursor's epoch, or the cursor is outdated.
            if (
                !(await epochs.RequestAsync(request.Token, permissions, cancellationToken)).TryGet(
                    out var leader,
                    out var error
                )
            )
            {
                return error;
            }

            leaderIndex = leader.Index;
            index = leader.Epoch == epoch ? Math.Max(index, leaderIndex) : leaderIndex;
            epoch = leader.Epoch;
        }

        var began = time.GetTimestamp();
        while (time.GetElapsedTime(began) < ChangeStreamRequest.WaitMax && !stopping.IsCancellationRequested)
        {
            history.ConfirmEpoch(epoch, leaderIndex);
            if (history.FindWindow(table, index)?.Index >= Math.Max(index, grantIndex))
            {
                return index;
            }

            await Task.Delay(LagInterval, time, cancellationToken);
        }

        return stopping.IsCancellationRequested ? Stopping : Lagging;
    }
}
