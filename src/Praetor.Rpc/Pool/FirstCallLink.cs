using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;

namespace Praetor.Rpc.Pool;

/// <summary>
/// Calls one server as an agent that has no certificate yet, each time on a new connection of
/// <see cref="ConnectionKind.TlsInsecure"/>.
/// </summary>
public sealed class FirstCallLink(ServerDialer dialer, ServerAddress server, TimeProvider time) : IServerLink
{
    /// <inheritdoc/>
    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new ResettableTimeout(CallLimits.FirstResponseTimeMax, time, cancellationToken);
        try
        {
            await using var stream = await dialer.DialAsync(server, ConnectionKind.TlsInsecure, deadline.Token);
            return await new CallClient(stream).CallAsync(method, request, deadline.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new RpcError(RpcErrorCode.NoResponse, $"{server.Address}: i/o deadline reached");
        }
        catch (Exception broken) when (broken is IOException or WireFormatException)
        {
            return new RpcError(RpcErrorCode.NoResponse, $"{server.Address}: {broken.Message}");
        }
    }
}
