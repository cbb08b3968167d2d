using Praetor.Model.Rpc;

namespace Praetor.ServerCalls;

/// <summary>Limits how long a caller waits for a server's reply.</summary>
public static class CallDeadline
{
    /// <summary>
    /// The call's result, or an error if it takes too long. Only the caller's own cancellation throws.
    /// </summary>
    public static async ValueTask<RpcResult<TReply>> RunAsync<TReply>(
        Func<CancellationToken, ValueTask<RpcResult<TReply>>> call,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        using var late = new CancellationTokenSource(timeout, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            return await call(ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new RpcError(RpcErrorCode.NoResponse, "did not respond in time");
        }
    }
}
