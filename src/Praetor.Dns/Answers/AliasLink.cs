using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Dns.Answers;

/// <summary>
/// Limits the cost of resolving the aliases of one response. It makes one RPC at a time, and rejects further calls once
/// the replies reach a total size. Any service can name other services as its addresses, and each lookup fetches a
/// whole list of instances.
/// </summary>
internal sealed class AliasLink(IServerLink link) : IServerLink
{
    // About 250 typical instances, in bytes. The reply that exceeds the limit is still used.
    private const long RepliesLengthMax = 256 * 1024;

    private static readonly RpcError TooLong = RpcError.Invalid(
        "the aliases of one DNS response lead to too many records"
    );

    // Completes with the length of all replies so far, when the newest call has ended.
    private Task<long> _newest = Task.FromResult(0L);

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var ended = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        var length = await Interlocked.Exchange(ref _newest, ended.Task);
        try
        {
            var result = length < RepliesLengthMax ? await link.CallAsync(method, request, cancellationToken) : TooLong;
            length += result.TryGet(out var reply, out _) ? method.ReplyCodec.MeasureLength(reply) : 0;
            return result;
        }
        finally
        {
            ended.SetResult(length);
        }
    }
}
