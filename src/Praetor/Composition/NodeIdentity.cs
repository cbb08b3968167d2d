using Praetor.Configuration;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;
using Praetor.Platform.Machine;

namespace Praetor.Composition;

/// <summary>Determines the agent's node ID, and stores it in the data directory.</summary>
internal static class NodeIdentity
{
    private const string FileName = "node-id";

    /// <summary>
    /// Returns the configured ID, or else the stored ID. If neither exists, derives an ID from the host or generates
    /// one, and stores it first.
    /// </summary>
    /// <exception cref="StorageException">The data directory cannot be read or written.</exception>
    public static async ValueTask<string> ResolveAsync(NodeConfig config, IDisk disk, IIdSource ids)
    {
        if (config.Id.Length > 0)
        {
            return config.Id;
        }

        if (Read(disk) is { } kept)
        {
            return kept;
        }

        var id =
            !config.DisableHostId && MachineId.Find() is { Length: > 0 } machine
                ? MachineId.ToNodeId(machine)
                : ids.NewUuid();
        await WriteAsync(disk, id);
        return id;
    }

    /// <summary>
    /// Stores a configured ID. Call this only after the rest of the data directory has been accepted, so that a failed
    /// start keeps the old ID.
    /// </summary>
    /// <exception cref="StorageException">The data directory cannot be written.</exception>
    public static async ValueTask KeepAsync(string id, IDisk disk)
    {
        if (Read(disk) != id)
        {
            await WriteAsync(disk, id);
        }
    }

    /// <summary>Deletes the stored ID, so that the agent generates another ID at its next start.</summary>
    /// <exception cref="StorageException">The data directory cannot be written.</exception>
    public static void Forget(IDisk disk)
    {
        disk.Delete(FileName);
        disk.SyncDirectory("");
    }

    /// <summary>Returns null if no ID is stored.</summary>
    /// <exception cref="StorageException">The file cannot be read, or is damaged.</exception>
    public static string? Read(IDisk disk)
    {
        if (!disk.FileExists(FileName))
        {
            return null;
        }

        var text = ReplacedFile.ReadUserText(disk, FileName).Trim().ToLowerInvariant();
        return UuidText.IsValid(text)
            ? text
            : throw new StorageException(
                $"{disk.Description}/{FileName} does not hold a UUID. Write the node's ID into the file, or remove "
                    + "the file and start the agent again. Without the file, a server reports the ID that its Raft log "
                    + "belongs to, and a client agent generates a new ID"
            );
    }

    private static ValueTask WriteAsync(IDisk disk, string id) =>
        ReplacedFile.WriteAsync(disk, FileName, System.Text.Encoding.UTF8.GetBytes(id));
}
