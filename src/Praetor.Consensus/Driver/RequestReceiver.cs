using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>Passes requests from other servers to the core. Several connections call it concurrently.</summary>
internal sealed class RequestReceiver(
    CoreInbox inbox,
    Func<RaftView> view,
    SnapshotStore snapshots,
    RaftTransport transport,
    TimeProvider time,
    RaftMetrics metrics
) : IRequestTarget
{
    public (ServerConfiguration RaftPeers, Term Term) Now => (view().Configuration, view().Term);

    public ValueTask ReceiveAsync(RaftMessage request, CancellationToken cancellationToken) =>
        inbox.AddMessageAsync(new RaftInput.Received(request), cancellationToken);

    public void LeaderDisconnected(ServerId leader, Term term)
    {
        var now = view();
        if (now.Term == term && now.Leader?.Id == leader)
        {
            transport.LeaderDisconnected(leader, term, now.Configuration);
        }
    }

    /// <remarks>
    /// A snapshot with nothing new is discarded without a disk write. For example, a server that took over another
    /// server's address may receive that server's snapshot. The core checks again with its current commit index. If the
    /// sender cannot be the leader, the connection is closed before the snapshot uses disk space.
    /// </remarks>
    /// <exception cref="IOException">The sender cannot be the leader, or the snapshot could not be stored.</exception>
    public async ValueTask ReceiveSnapshotAsync(
        SnapshotHead head,
        RaftStreamReader connection,
        PendingReply reply,
        CancellationToken cancellationToken
    )
    {
        var (term, mark) = (head.Term, head.Mark);
        var now = view();
        var received = new RaftInput.SnapshotReceived(head.From, term, mark) { ReplyTo = reply };
        // This repeats RaftCore.Lacks on the view. Change both together.
        var mayReplaceRestore = now.Commit == now.Snapshot && mark.Term > now.SnapshotTerm;
        if ((mark.Index <= now.Commit && !mayReplaceRestore) || term < now.Term)
        {
            await connection.CopyAsync(Stream.Null, head.Size, cancellationToken);
            await inbox.AddMessageAsync(received, cancellationToken);
            return;
        }

        if (new LeaderClaim(head.From, term).Validate(now.Configuration, now.Term, now.Leader?.Id) is { } reason)
        {
            throw new IOException($"The snapshot from server {head.From} was rejected: {reason}");
        }

        try
        {
            using var measured = metrics.SnapshotInstallation();
            using var writer = snapshots.Create(mark, time.GetUtcNow());
            await connection.CopyAsync(writer.State, head.Size, cancellationToken);
            await writer.StageAsync();

            // The writer deletes a snapshot that was not adopted, so it must outlast the core's decision. The
            // connection's reply cannot say when that is: it is cancelled when the connection ends.
            var decision = new PendingReply(reply.Rpc);
            await inbox.AddMessageAsync(received with { Snapshot = writer, ReplyTo = decision }, cancellationToken);
            reply.Reply(await decision.WaitAsync(inbox.Closed));
        }
        catch (StorageException failure)
        {
            // Nothing that this server has acknowledged is lost. The leader sees the connection end, and sends the
            // snapshot again.
            throw new IOException($"The leader's snapshot could not be stored: {failure.Message}", failure);
        }
    }
}
