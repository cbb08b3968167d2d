using Praetor.Links;
using Praetor.Model.Rpc;

namespace Praetor.Dns.Answers;

/// <summary>
/// The link by which the aliases of one answer are looked up. It makes one call at a time, and none after the replies
/// have become long: any service can name others as its addresses, and each lookup fetches a whole list of instances.
/// </summary>
internal sealed class AliasLink(IServerLink link) : IServerLink
{
    // Some 250 usual instances: more addresses than an answer has room for. The reply that exceeds it is still used.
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
            length += result.TryGet(out var reply, out _) ? method.ReplyCodec.LengthOf(reply) : 0;
            return result;
        }
        finally
        {
            ended.SetResult(length);
        }
    }
}
