using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// An input of the pool's loop. The loop completes each waiting sender, or cancels it when the loop ends.
/// </summary>
internal abstract record PoolInput
{
    /// <summary>The loop has ended: cancels the sender's wait.</summary>
    public virtual void Cancel() { }

    /// <summary>Wakes the loop so that it checks the core's next deadline.</summary>
    internal sealed record Wake : PoolInput
    {
        public static readonly Wake Instance = new();
    }

    /// <summary>An input of memberlist's protocol without a waiting sender.</summary>
    internal sealed record Swim(SwimInput Input) : PoolInput;

    /// <summary>
    /// A message on a stream that another node opened. Completes with the response to send, or null for none.
    /// </summary>
    internal sealed record StreamMessage(SwimMessage Message, TaskCompletionSource<byte[]?> Response) : PoolInput
    {
        public override void Cancel() => Response.TrySetCanceled();
    }

    /// <summary>
    /// Carries the outcome of a stream that this node opened. It completes when the core has processed the outcome.
    /// </summary>
    internal sealed record StreamFinished(SwimInput Outcome, TaskCompletionSource<bool> Taken) : PoolInput
    {
        public override void Cancel() => Taken.TrySetCanceled();
    }

    /// <summary>A request that the core completes in one step: with an error text, or null.</summary>
    internal sealed record Request(SerfInput Input, TaskCompletionSource<string?> Done) : PoolInput
    {
        public override void Cancel() => Done.TrySetCanceled();
    }

    /// <summary>Joins one address. Completes with an error text, or null.</summary>
    internal sealed record Join(
        GossipAddress Address,
        string Node,
        bool IgnoresOldEvents,
        TaskCompletionSource<string?> Done
    ) : PoolInput
    {
        public override void Cancel() => Done.TrySetCanceled();
    }

    /// <summary>Leaves the pool. Completes with null when the leave message was broadcast.</summary>
    internal sealed record Leave(TaskCompletionSource<string?> Done) : PoolInput
    {
        public override void Cancel() => Done.TrySetCanceled();
    }

    /// <summary>
    /// Sends a query. The input completes when the query times out, or when all members have responded.
    /// </summary>
    internal sealed record StartQuery(
        PoolQuery Query,
        bool EndsWithLastResponse,
        TaskCompletionSource<QueryResult> Done
    ) : PoolInput
    {
        public override void Cancel() => Done.TrySetCanceled();
    }
}
