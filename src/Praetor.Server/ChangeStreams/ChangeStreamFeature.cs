namespace Praetor.Server.ChangeStreams;

/// <summary>Builds the server's side of the change stream.</summary>
internal static class ChangeStreamFeature
{
    public static void AddTo(ServerCore core)
    {
        var history = core.ChangeStreamHistory;
        core.Store.ObserveInstances(history);
        core.Store.ObserveKv(history);
        core.Store.ObserveMetadata(history);

        var epochs = new HistoryEpochs(
            history,
            core.Raft,
            core.Forwarding,
            core.VersionGate,
            core.VersionLimits,
            core.Proposals,
            core.NewRandom()
        );
        epochs.AddTo(core.Methods);
        core.LeaderTasks.AddRounds(epochs.RenewAfterRestoreAsync);
        new ChangeStreamHandlers(
            history,
            epochs,
            core.Raft,
            core.Tokens,
            new TokenAges(core.Store),
            core.Metrics.CreateChangeStream(history),
            core.Time,
            core.Leaving
        ).AddTo(core.Methods);
    }
}
