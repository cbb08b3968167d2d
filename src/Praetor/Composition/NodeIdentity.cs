using Praetor.Configuration;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;
using Praetor.Platform.Machine;

namespace Praetor.Composition;

/// <summary>
/// The agent's UUID: from the configuration, else from the data directory, else that of the machine or a new one, which
/// is kept there.
/// </summary>
internal static class NodeIdentity
{
    private const string FileName = "node-id";
    private const int FileLengthMax = 64;

    /// <summary>
    /// The node's ID: the configured one, the one in the data directory, or another one, which is written there before
    /// anything uses it.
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
    /// Writes a configured ID to the data directory. Once the rest of the directory was accepted with it: a start that
    /// is refused must leave the old ID there.
    /// </summary>
    /// <exception cref="StorageException">The data directory cannot be written.</exception>
    public static async ValueTask KeepAsync(string id, IDisk disk)
    {
        if (Read(disk) != id)
        {
            await WriteAsync(disk, id);
        }
    }

    private static string? Read(IDisk disk)
    {
        if (!disk.FileExists(FileName))
        {
            return null;
        }

        using var file = disk.OpenRead(FileName);
        var bytes = new byte[FileLengthMax];
        var length = file.ReadAt(0, bytes);
        var text = System.Text.Encoding.UTF8.GetString(bytes, 0, length).Trim().ToLowerInvariant();
        return Guid.TryParseExact(text, "D", out _)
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
