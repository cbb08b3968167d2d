using Praetor.Foundation.Limits;

namespace Praetor.Model.Rpc;

/// <summary>
/// The errors of the fair queue. Those that a retry can cure begin with Consul's text for a rate limit.
/// </summary>
public static class OverloadErrors
{
    internal const string Prefix = WellKnownErrors.RateLimited + ": ";

    private static readonly RpcError NoSeat = Overloaded(
        "the agent is too busy to start the request within limits.queue_timeout"
    );

    private static readonly RpcError NoMemory = Overloaded(
        "other requests use the memory for requests in flight. Give the agent more memory, or raise limits.queue_timeout"
    );

    private static readonly RpcError HeapFull = Overloaded(
        "the agent is low on memory. Raise its container's memory limit or DOTNET_GCHeapHardLimit"
    );

    /// <summary>The error for a request that <see cref="QueueClient.AdmitAsync"/> has rejected.</summary>
    public static RpcError Of(RejectionReason reason) => reason == RejectionReason.MemoryPressure ? HeapFull : NoSeat;

    /// <summary>Counts the rejection of a claim that found no room for so many bytes, and returns its error.</summary>
    public static RpcError Reject(BudgetClaim claim, long bytes)
    {
        Rejections.Count(RejectionReason.RequestMemory);
        return bytes > claim.BytesMax ? new RpcError(RpcErrorCode.TooLarge, WellKnownErrors.ReplyTooLong) : NoMemory;
    }

    private static RpcError Overloaded(string cause) => new(RpcErrorCode.Overloaded, Prefix + cause);
}
