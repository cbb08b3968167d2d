namespace Praetor.Server.Sessions;

/// <summary>Adds the session methods, and the leader task that expires sessions.</summary>
internal static class SessionsFeature
{
    public static void AddTo(ServerCore core)
    {
        var renewals = new SessionRenewals();
        var serfHealth = new SerfHealthWait(core.Seams.Lan, core.Store, core.Time);
        new SessionHandlers(
            core.Proposals,
            core.Queries,
            core.Store,
            renewals,
            serfHealth,
            core.Settings,
            core.Seams.Ids
        ).AddTo(core.Methods);
        new SessionExpiry(
            core.Store,
            core.Proposals,
            renewals,
            core.Invalidations,
            core.Settings,
            core.Metrics.Leadership,
            core.Logger<SessionExpiry>()
        ).AddTo(core.LeaderTasks);
    }
}
