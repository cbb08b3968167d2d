using System.Globalization;
using System.Security.Cryptography;
using Praetor.Foundation.Archives;
using Praetor.Model.Snapshots;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Compares the whole state of the servers: at the same index it must be the same, at any time and after any crash.
/// </summary>
internal sealed class StateComparer(ServerWorld world)
{
    private const string SnapshotsDirectory = "raft/snapshots";

    private readonly Dictionary<(string Datacenter, ulong Index), (string Hash, string Server)> _states = [];

    /// <summary>A management token, if the servers have ACLs.</summary>
    public string Token { get; init; } = "";

    /// <summary>How many states were compared with that of another server.</summary>
    public int Compared { get; private set; }

    /// <summary>
    /// Has a server take a snapshot, which also compacts its log, and compares it with those of the others.
    /// </summary>
    /// <returns>The index of the state; null if the server is down or crashed meanwhile.</returns>
    public async Task<ulong?> CompareAsync(ServerSlot slot)
    {
        if (slot.Running is not { } server)
        {
            return null;
        }

        var request = new SnapshotRequest { AllowStale = true, Token = Token };
        var result = await server.Process.CallAsync(
            async () => await server.Server.Snapshots.SaveAsync(request, CancellationToken.None),
            CancellationToken.None
        );
        if (server.HasCrashed || !result.TryGet(out var saved, out _))
        {
            return null;
        }

        await using (saved)
        {
            var index = saved.Reply.Index;
            var hash = Convert.ToHexString(SHA256.HashData(ReadFile(slot, index, "state.bin")));
            if (!_states.TryAdd((slot.Datacenter, index), (hash, slot.Name)))
            {
                var (other, name) = _states[(slot.Datacenter, index)];
                Compared++;
                if (other != hash)
                {
                    throw new InvalidOperationException(
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{slot.Name} and {name} have different states at index {index}"
                        )
                    );
                }
            }

            return index;
        }
    }

    /// <summary>Waits until all servers of each datacenter have the same state at the same index.</summary>
    public Task ConvergeAsync() =>
        world.UntilAsync(
            "all servers have applied the same index",
            async () =>
            {
                var indexes = new HashSet<(string Datacenter, ulong? Index)>();
                foreach (var slot in world.Slots)
                {
                    indexes.Add((slot.Datacenter, await CompareAsync(slot)));
                }

                return indexes.Count == world.Slots.Count / ServerWorld.Count
                    && indexes.All(static it => it.Index is not null);
            }
        );

    /// <summary>Packs the snapshot that <see cref="CompareAsync"/> has taken at an index.</summary>
    public static async Task<byte[]> ArchiveAsync(ServerSlot slot, ulong index)
    {
        var (archive, state) = (new MemoryStream(), ReadFile(slot, index, "state.bin"));
        var meta = ReadFile(slot, index, "meta.json");
        await SnapshotArchive.WriteAsync(meta, new MemoryStream(state), state.Length, archive, CancellationToken.None);
        return archive.ToArray();
    }

    /// <summary>
    /// A file of the snapshot on the disk. Its archive is not written: that would leave the simulated world's thread.
    /// </summary>
    private static byte[] ReadFile(ServerSlot slot, ulong index, string file)
    {
        var snapshot = slot
            .Disk.List(SnapshotsDirectory)
            .First(name => name.Contains($"-{index}-", StringComparison.Ordinal));
        using var opened = slot.Disk.OpenRead($"{SnapshotsDirectory}/{snapshot}/{file}");
        var bytes = new byte[opened.Length];
        opened.ReadAt(0, bytes);
        return bytes;
    }
}
