namespace Praetor.Server.Subscriptions;

/// <summary>Builds the subscriptions, which the gRPC server offers.</summary>
internal static class SubscriptionsFeature
{
    public static ServiceSubscriptions AddTo(ServerCore core)
    {
        var feeds = new ServiceFeeds(core.Store, core.Settings.MemoryBytes, core.Time);
        core.Store.ObserveInstances(feeds);

        var lists = new ListSubscriptions(core.Callers, core.Queries, core.Settings.MemoryBytes, core.Leaving);
        return new ServiceSubscriptions(
            feeds,
            lists,
            core.Tokens,
            core.Store,
            core.StateWait,
            core.Forwarding,
            core.Seams.RemoteSubscriptions,
            core.Settings,
            core.Time,
            core.Logger<ServiceSubscriptions>(),
            core.Leaving
        );
    }
}
