namespace Praetor.Server.Subscriptions;

/// <summary>Builds the subscriptions, which the gRPC server offers, and the change stream.</summary>
internal static class SubscriptionsFeature
{
    public static ServiceSubscriptions AddTo(ServerCore core)
    {
        var feeds = core.Feeds;
        core.Store.ObserveInstances(feeds);
        core.Store.ObserveKv(feeds);
        core.Store.ObserveMetadata(feeds);

        var epochs = new HistoryEpochs(
            feeds,
            core.Raft,
            core.Forwarding,
            core.VersionGate,
            core.VersionLimits,
            core.Proposals,
            core.NewRandom()
        );
        epochs.AddTo(core.Methods);
        core.LeaderTasks.AddRounds(epochs.RenewAfterRestoreAsync);
        new ChangeHandlers(
            feeds,
            epochs,
            core.Raft,
            core.Tokens,
            core.Metrics.CreateChanges(feeds),
            core.Time,
            core.Leaving
        ).AddTo(core.Methods);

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
