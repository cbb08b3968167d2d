namespace Praetor.Server.Kv;

/// <summary>Adds the methods of the KV store, and the leader tasks that remove expired keys and tombstones.</summary>
internal static class KvFeature
{
    public static void AddTo(ServerCore core)
    {
        new KvHandlers(core.Proposals, core.Queries, core.LockDelays, core.Settings.Acl, core.Time).AddTo(core.Methods);
        new KeySearchHandler(core.Queries, core.Settings, core.Time).AddTo(core.Methods);
        new KeyExpiry(core.Proposals, core.Store, core.Time, core.Logger<KeyExpiry>()).AddTo(core.LeaderTasks);
        new TombstoneReaper(
            core.Store,
            core.Proposals,
            core.Settings,
            core.Metrics.Leadership,
            core.Logger<TombstoneReaper>()
        ).AddTo(core.LeaderTasks);
    }
}
