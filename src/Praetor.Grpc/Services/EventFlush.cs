using System.IO.Pipelines;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Serving;
using Praetor.Model.Subscriptions;

namespace Praetor.Grpc.Services;

/// <summary>
/// Flushes a subscription's messages, and charges the pending event to the memory budget while the client does not
/// read. The event may keep replaced records alive, which can be far larger than the message. For example, a
/// deregistration message omits the checks. Not thread-safe.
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
        if (!Pending.IsCompleted && !claim.TryResize(EstimateMemory(kept)))
        {
            throw ReplyWriter.Reject(claim, EstimateMemory(kept));
        }

        await Pending;
        claim.TryResize(0);
    }

    private static long EstimateMemory(SubscriptionEvent kept) =>
        kept switch
        {
            InstancesChanged batch => HeapSize.EstimateList(batch.Changes, static it => it.Instance.HeapBytes()),
            EntriesChanged batch => HeapSize.EstimateList(batch.Changes, static it => it.Entry.Content.HeapBytes()),
            NamesChanged batch => HeapSize.EstimateList(batch.Changes, static it => HeapSize.EstimateText(it.Name)),
            UnreadEvent unread => unread.Message.Length,
            _ => 0,
        };
}
