namespace Praetor.Server.PreparedQueries;

/// <summary>Adds the methods that define and execute prepared queries.</summary>
internal static class PreparedQueriesFeature
{
    public static void AddTo(ServerCore core)
    {
        new PreparedQueryHandlers(core.Proposals, core.Queries, core.Store, core.Seams.Ids).AddTo(core.Methods);
        var lookup = new QueryLookup(core.Settings, core.NewRandom());
        var failover = new QueryFailover(
            core.Directory,
            core.Forwarding,
            core.Seams.Servers,
            core.Settings,
            core.Time,
            core.Logger<QueryFailover>()
        );
        new QueryExecutionHandlers(core.Queries, core.Tokens, lookup, failover).AddTo(core.Methods);
    }
}
