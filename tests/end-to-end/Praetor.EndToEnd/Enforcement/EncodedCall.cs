using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// Responds to a call that has arrived as bytes: decodes it, calls the method and appends the encoded reply. The result
/// is why the call failed, or null if it succeeded.
/// </summary>
/// <param name="link">Responds to the call.</param>
/// <param name="request">The encoded request; read before the first wait.</param>
/// <param name="reply">Receives the encoded reply; nothing in case of an error.</param>
/// <param name="cancellationToken">Cancelled when the caller disconnects.</param>
internal sealed class EncodedCall(
    IServerLink link,
    ReadOnlyMemory<byte> request,
    IBufferWriter<byte> reply,
    CancellationToken cancellationToken
) : IRpcMethodVisitor<ValueTask<RpcError?>>
{
    /// <inheritdoc/>
    public ValueTask<RpcError?> Visit<TRequest, TReply>(RpcMethod<TRequest, TReply> method)
    {
        TRequest decoded;
        try
        {
            decoded = method.DecodeRequest(request.Span);
        }
        catch (WireFormatException malformed)
        {
            return ValueTask.FromResult<RpcError?>(RpcError.Invalid(malformed.Message));
        }

        return RespondAsync(method, decoded);
    }

    private async ValueTask<RpcError?> RespondAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest decoded
    )
    {
        if (!(await link.CallAsync(method, decoded, cancellationToken)).TryGet(out var value, out var error))
        {
            return error;
        }

        method.EncodeReply(reply, value);
        return null;
    }
}
