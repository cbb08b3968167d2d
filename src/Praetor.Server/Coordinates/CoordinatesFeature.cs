using Praetor.Model.Operations;

namespace Praetor.Server.Coordinates;

/// <summary>Adds the methods for network coordinates, and the loop that writes the coordinates in batches.</summary>
internal static class CoordinatesFeature
{
    public static void AddTo(ServerCore core)
    {
        var pending = new PendingCoordinates(core.Settings.CoordinateBatchSize * core.Settings.CoordinateBatchesMax);
        new CoordinateHandlers(pending, core.Proposals, core.Queries, core.Store, core.Seams.Servers).AddTo(
            core.Methods
        );
        var loop = new CoordinateLoop(
            pending,
            async (batch, cancellationToken) =>
                (
                    await core.Proposals.ProposeListAsync(MessageType.CoordinateBatchUpdate, batch, cancellationToken)
                ).Error,
            core.Settings,
            core.Time,
            core.Logger<CoordinateLoop>()
        );
        core.Loops.Add(("coordinates", loop.RunAsync));
    }
}
