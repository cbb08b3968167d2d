using System.IO.Pipelines;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Serving;
using Praetor.Model.Subscriptions;

namespace Praetor.Grpc.Services;

/// <summary>
/// Flushes the messages of one subscription, and counts the event that its source keeps while the caller does not read.
/// The state may replace the event's records meanwhile, and they can be far larger than the message: that of an
/// instance that is gone has no checks. Not thread-safe.
/// </summary>
internal sealed class EventFlush(PipeWriter body, BudgetClaim claim)
{
    public PipeWriter Body => body;

    /// <summary>The last flush. Nothing may be written, and the call may not end, before it has completed.</summary>
    public Task Pending { get; private set; } = Task.CompletedTask;

    public void Begin(CancellationToken cancellationToken) => Pending = body.FlushAsync(cancellationToken).AsTask();

    /// <summary>Waits for the last flush. The event is measured only if that has not completed.</summary>
    /// <exception cref="RpcException">The budget has no room for the event.</exception>
    public async ValueTask WaitAsync(SubscriptionEvent kept)
    {
        if (!Pending.IsCompleted && !claim.TryResize(MemoryOf(kept)))
        {
            throw ReplyWriter.Reject(claim, MemoryOf(kept));
        }

        await Pending;
        claim.TryResize(0);
    }

    private static long MemoryOf(SubscriptionEvent kept) =>
        kept switch
        {
            InstancesChanged batch => HeapSize.OfList(batch.Changes, static it => it.Instance.HeapBytes()),
            EntriesChanged batch => HeapSize.OfList(batch.Changes, static it => it.Entry.Content.HeapBytes()),
            NamesChanged batch => HeapSize.OfList(batch.Changes, static it => HeapSize.OfText(it.Name)),
            UnreadEvent unread => unread.Message.Length,
            _ => 0,
        };
}
