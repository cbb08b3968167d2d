using Praetor.Foundation.Limits;

namespace Praetor.Model.Rpc;

/// <summary>
/// The errors of the fair queue. Those that a retry can cure begin with Consul's text for a rate limit.
/// </summary>
public static class OverloadErrors
{
    internal const string Prefix = WellKnownErrors.RateLimited + ": ";

    private static readonly RpcError QueueTimedOut = Overloaded(
        "the agent is too busy to start the request within limits.queue_timeout"
    );

    private static readonly RpcError NoMemory = Overloaded(
        "other requests use the memory for requests in flight. Give the agent more memory, or raise limits.queue_timeout"
    );

    /// <summary>The error for a request that <see cref="QueueClient.TryLease"/> has rejected.</summary>
    public static readonly RpcError TooManyOpen = Overloaded(
        "the agent has no memory for more open requests. Give the agent more memory, or open fewer blocking queries and streams"
    );

    private static readonly RpcError HeapFull = Overloaded(
        "the agent is low on memory. Raise its container's memory limit or DOTNET_GCHeapHardLimit"
    );

    /// <summary>The error for a request that <see cref="QueueClient.AdmitAsync"/> has rejected.</summary>
    public static RpcError FromReason(RejectionReason reason) =>
        reason == RejectionReason.MemoryPressure ? HeapFull : QueueTimedOut;

    /// <summary>
    /// Counts the rejection of a claim that found no room for this many bytes, and returns its error.
    /// </summary>
    public static RpcError Reject(BudgetClaim claim, long bytes)
    {
        Rejections.Count(RejectionReason.RequestMemory);
        return bytes > claim.BytesMax ? new RpcError(RpcErrorCode.TooLarge, WellKnownErrors.ReplyTooLong) : NoMemory;
    }

    /// <summary>
    /// Removes Consul's text for a rate limit from an overload error. A Consul agent would turn that text into status
    /// 429, after which lock holders step down.
    /// </summary>
    public static RpcError ForVitalCall(RpcError error) =>
        error.Code == RpcErrorCode.Overloaded
            ? error with
            {
                Text = error.Text.Replace(Prefix, "", StringComparison.Ordinal),
            }
            : error;

    private static RpcError Overloaded(string cause) => new(RpcErrorCode.Overloaded, Prefix + cause);
}
