using System.Net;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Calls to a server: objects instead of bytes, with the delays, partitions and lost responses of the network. The
/// protocol itself is tested in Praetor.Rpc.Tests.
/// </summary>
internal sealed class SimulatedCalls(ServerWorld world, IPEndPoint caller, Func<bool> hasCrashed) : IRemoteServers
{
    // As long as it takes to find that a server does not respond.
    private static readonly TimeSpan BrokenAfter = TimeSpan.FromSeconds(3);

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var replacement = world.Intercept(method);
        await Task.Delay(world.Pools.Network.Delay, world.Time, cancellationToken);
        var target = IPEndPoint.Parse(server.Address);
        var bytes = request is ProbeRequest probe
            ? probe.Padding.Length
            : (request as KvsRequest)?.Entry?.Value?.Length;
        await world.RetransmitAsync(caller, target, bytes ?? 0, cancellationToken);
        await Task.Delay(world.CallDelay(target), world.Time, cancellationToken);
        while ($"{world.Hanging?.Address}" == server.Address)
        {
            await Task.Delay(BrokenAfter, world.Time, cancellationToken);
        }

        if (world.Find(server.Address) is not { } called || !IsConnected(called))
        {
            return new RpcError(
                RpcErrorCode.ServerUnreachable,
                $"dial tcp {server.Address}: connect: connection refused"
            );
        }

        var result = replacement switch
        {
            RpcError error => error,
            TReply reply => RpcResult.Success(reply),
            _ => await called.CallAsync(method, request, cancellationToken),
        };
        await Task.Delay(world.Pools.Network.Delay, world.Time, cancellationToken);
        if (IsConnected(called))
        {
            return result;
        }

        await Task.Delay(BrokenAfter, world.Time, cancellationToken);
        return new RpcError(RpcErrorCode.Interrupted, "EOF");
    }

    private bool IsConnected(SimulatedServer called) =>
        !hasCrashed() && !called.HasCrashed && world.Reaches(caller, called.Address);
}
