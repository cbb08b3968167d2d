using System.Net;
using Praetor.Model.Peerings;
using Praetor.Model.PeerStreams;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.TestKit.Peers;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Calls from a server to the servers of a peer: objects instead of bytes, and no TLS. A stream over a link that is cut
/// stays open and carries nothing, until the link is back or the pings of gRPC would have ended it.
/// </summary>
internal sealed class SimulatedPeers(ServerWorld world, SimulatedServer caller) : IPeerDialer
{
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PingsFailAfter = TimeSpan.FromSeconds(40);

    public async ValueTask<(string? Secret, CallStatus Status)> ExchangeSecretAsync(
        PeerTarget target,
        string peerId,
        string establishmentSecret,
        CancellationToken cancellationToken
    )
    {
        if (ServerAt(target) is not { } called)
        {
            return (null, Unreachable(target));
        }

        var request = new ExchangeSecretCall { PeerID = peerId, EstablishmentSecret = establishmentSecret };
        return (await called.CallAsync(PeeringMethods.ExchangeSecret, request, cancellationToken)).TryGet(
            out var reply,
            out var error
        )
            ? (reply.StreamSecret, CallStatus.Ok)
            : (
                null,
                new(
                    error.Kind == RpcErrorKind.PermissionDenied ? CallCode.PermissionDenied : CallCode.Unknown,
                    error.Text
                )
            );
    }

    public IDialedCall Open(PeerTarget target)
    {
        var called = ServerAt(target);
        var (dialer, acceptor) = MemoryPeerCall.Pair(CarryAsync);
        if (called is null)
        {
            acceptor.Close(Unreachable(target));
        }
        else
        {
            // Neither task can fail but by a defect, which the server's session reports in its log.
            _ = ServeAsync(called, acceptor);
            _ = PingAsync(called, dialer);
        }

        return dialer;

        async ValueTask<PeerMessage> CarryAsync(PeerMessage message, CancellationToken cancellationToken)
        {
            await Task.Delay(world.Pools.Network.Delay, world.Time, cancellationToken);
            for (var waited = TimeSpan.Zero; called is not null && !Reaches(called); waited += Look)
            {
                if (waited > PingsFailAfter + Look)
                {
                    break;
                }

                await Task.Delay(Look, world.Time, cancellationToken);
            }

            return message;
        }
    }

    private static CallStatus Unreachable(PeerTarget target) =>
        new(CallCode.Unavailable, $"dial tcp {target.Address}: connection refused");

    private async Task ServeAsync(SimulatedServer called, MemoryPeerCall acceptor)
    {
        var status = await called.Process.CallAsync(
            () => called.Server.PeerAcceptor.ServeAsync(acceptor, CancellationToken.None),
            CancellationToken.None
        );

        // Else the dialer does not learn of the end before its pings fail.
        if (Reaches(called) && !called.HasCrashed)
        {
            acceptor.Close(status);
        }
        else
        {
            await Task.Delay(PingsFailAfter, world.Time);
            acceptor.Close(new(CallCode.Unavailable, "connection reset"));
        }
    }

    private async Task PingAsync(SimulatedServer called, MemoryPeerCall dialer)
    {
        for (var silent = TimeSpan.Zero; !dialer.IsClosed; silent = Reaches(called) ? TimeSpan.Zero : silent + Look)
        {
            if (silent >= PingsFailAfter - Look)
            {
                dialer.Close(new(CallCode.Unavailable, "ping timeout"));
            }

            await Task.Delay(Look, world.Time);
        }
    }

    private SimulatedServer? ServerAt(PeerTarget target) =>
        world.Running.FirstOrDefault(it =>
            it.Address.Address.Equals(IPEndPoint.Parse(target.Address).Address) && Reaches(it) && !caller.HasCrashed
        );

    private bool Reaches(SimulatedServer called) => world.Reaches(caller.Address, called.Address);
}
