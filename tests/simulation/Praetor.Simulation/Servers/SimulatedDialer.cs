using System.Net;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Network;
using Praetor.Model.Membership;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Network;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Raft's connections over the simulated network. Archives of snapshots and subscriptions do not pass between servers
/// here.
/// </summary>
internal sealed class SimulatedDialer(MemoryTransport port, ServerWorld world)
    : IRaftDialer,
        ISnapshotDialer,
        IRemoteSubscriptions
{
    public async ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken)
    {
        try
        {
            var target = IPEndPoint.Parse(address);
            return new ConnectionStream(await port.DialAsync(target, cancellationToken), world)
            {
                Dialed = (port.LocalAddress, target),
            };
        }
        catch (TransportException failure)
        {
            throw new ConnectionRefusedException(failure.Message, failure);
        }
    }

    public ValueTask<SnapshotChannel> DialAsync(ServerAddress server, CancellationToken cancellationToken) =>
        throw new IOException("connection refused");

    public IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException("No client of the simulation subscribes.");
}
