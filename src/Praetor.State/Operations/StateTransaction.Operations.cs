using Praetor.Model.Coordinates;
using Praetor.Model.Operations;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>Writes network coordinates, and skips nodes that no longer exist.</summary>
    public void UpdateCoordinates(IEnumerable<Coordinate> coordinates)
    {
        foreach (var coordinate in coordinates)
        {
            if (NodeByName(coordinate.Node, peer: "") is not null)
            {
                Schema.Coordinates.Put(_store, coordinate);
                IndexTable.Set(_store, IndexTable.Coordinates, Index);
            }
        }
    }

    public void SetAutopilotConfig(AutopilotConfig config) =>
        Schema.Autopilot.Put(
            _store,
            config with
            {
                CreateIndex = Schema.Autopilot.Find(_store, [])?.CreateIndex ?? Index,
                ModifyIndex = Index,
            }
        );

    /// <summary>Writes the configuration of autopilot if its last change was at the given index.</summary>
    public WriteOutcome SetAutopilotConfigIfUnchanged(AutopilotConfig config, ulong modifyIndex)
    {
        if (Schema.Autopilot.Find(_store, [])?.ModifyIndex != modifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        SetAutopilotConfig(config);
        return WriteOutcome.Done;
    }

    public void SetSystemMetadata(SystemMetadataEntry entry)
    {
        Schema.Metadata.Put(
            _store,
            entry with
            {
                CreateIndex = Schema.Metadata.Find(_store, Keys.Create(entry.Key))?.CreateIndex ?? Index,
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.SystemMetadata, Index);
    }

    /// <summary>Deletes an entry of the system metadata, if it exists.</summary>
    public void DeleteSystemMetadata(string key) =>
        RemoveRecord(Schema.Metadata, Keys.Create(key), IndexTable.SystemMetadata);
}
