using Praetor.Grpc.Serving;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;

namespace Praetor.Grpc.Services;

/// <summary>The services of the server port (8300).</summary>
public static class ServerPortServices
{
    /// <summary>Creates the gRPC services that agents and other servers call.</summary>
    /// <param name="link">Authorizes and executes RPC methods.</param>
    /// <param name="dataplanes">Authorizes and executes the dataplane calls that are not RPC methods.</param>
    /// <param name="subscriptions">
    /// Serves subscriptions. If null, they fail with Unimplemented (<c>rpc.enable_streaming</c>).
    /// </param>
    /// <param name="reads">Records the subscribers. May be null.</param>
    public static IEnumerable<IGrpcService> Create(
        IServerLink link,
        IDataplaneCalls dataplanes,
        ISubscriptions? subscriptions,
        RecentReads? reads = null
    )
    {
        yield return new AclService(link);
        yield return new CAService(link, dataplanes);
        yield return new LeaderService(link);
        yield return new PeeringsService(link);
        if (subscriptions is not null)
        {
            yield return new SubscriptionService(subscriptions, reads);
        }
    }
}
