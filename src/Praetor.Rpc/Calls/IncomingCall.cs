using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Rpc.Calls;

/// <summary>One call that has arrived as bytes: decodes the request, calls the method and encodes the reply.</summary>
/// <param name="request">The encoded request. It is read before the first await.</param>
/// <param name="cancellationToken">Cancelled when the client disconnects.</param>
internal sealed class IncomingCall(
    IServerLink link,
    LockedKeys lockedKeys,
    ReadOnlyMemory<byte> request,
    ReplyBuffer reply,
    CancellationToken cancellationToken
) : IRpcMethodVisitor<ValueTask>
{
    /// <summary>The request, if it has already been decoded.</summary>
    public object? Decoded { get; init; }

    /// <summary>Why the call has failed; null if the buffer has its reply.</summary>
    public RpcError? Error { get; private set; }

    /// <exception cref="IOException">There is no memory for the reply to a write.</exception>
    public ValueTask Visit<TRequest, TReply>(RpcMethod<TRequest, TReply> method)
    {
        try
        {
            return RunAsync(method, Decoded is TRequest decoded ? decoded : method.DecodeRequest(request.Span));
        }
        catch (WireFormatException malformed)
        {
            Error = RpcError.Invalid(malformed.Message);
            return ValueTask.CompletedTask;
        }
    }

    private async ValueTask RunAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest decoded)
    {
        if (!(await link.CallAsync(method, decoded, cancellationToken)).TryGet(out var value, out var error))
        {
            Error = error;
            return;
        }

        if (decoded is KeyRequest read && value is IndexedDirEntries found)
        {
            lockedKeys.Observe(read.Key, ReferenceEquals(method, KvMethods.List), found.Entries);
        }

        Error = await reply.EncodeAsync(method, value, cancellationToken);
        if (Error is not null && !method.IsRead)
        {
            // The write has been applied, so its client must not be told to repeat it.
            throw new IOException(Error.Text);
        }
    }
}
