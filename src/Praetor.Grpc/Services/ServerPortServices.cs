using Praetor.Grpc.Serving;
using Praetor.Links;
using Praetor.Links.Readers;

namespace Praetor.Grpc.Services;

/// <summary>The services of the server port (8300).</summary>
public static class ServerPortServices
{
    /// <summary>One line for each service.</summary>
    /// <param name="link">Answers calls, after it has checked the caller's rights.</param>
    /// <param name="dataplanes">The same for the calls that are no methods of the link.</param>
    /// <param name="subscriptions">
    /// Answers subscriptions; null: they are answered with Unimplemented (<c>rpc.enable_streaming</c>).
    /// </param>
    /// <param name="reads">Where subscribers are recorded; null for nowhere.</param>
    public static IEnumerable<IGrpcService> Of(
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
