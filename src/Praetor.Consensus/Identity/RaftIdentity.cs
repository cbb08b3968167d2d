using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Log;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Identity;

/// <summary>
/// Knows which Raft cluster this server belongs to, and keeps the ID in the file <c>cluster-id</c>. A server adopts the
/// first ID that it finds in a committed entry or in an accepted message, and never changes it. Thread-safe.
/// </summary>
public sealed partial class RaftIdentity(IDisk disk, string directory, TimeProvider time, ILogger logger)
{
    // Enough for years of replaced servers. At this limit, the oldest peer is forgotten.
    private const int PeersMax = 1024;

    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1));

    private readonly string _path = $"{directory}/cluster-id";
    private readonly TaskCompletionSource<RaftClusterId> _adopted = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private RaftClusterId? _id;
    private bool _isSaved;

    // Only the apply loop writes this field once the node runs.
    private volatile ServerId[] _peers = [];

    /// <summary>Null until a leader has created the ID and this server has learned it.</summary>
    public RaftClusterId? Id => Volatile.Read(ref _id);

    /// <summary>Whether any Raft configuration that this process has applied lists the server.</summary>
    public bool HasBeenPeer(ServerId server) => _peers.Contains(server);

    /// <summary>Waits for the ID, and returns it when it is on disk. Call it once, after the node has started.</summary>
    public async Task<RaftClusterId> SaveAsync(CancellationToken stopping)
    {
        var id = await CancellableWait.WaitAsync(_adopted, stopping);
        for (var failures = 1; !_isSaved; failures++)
        {
            try
            {
                await ReplacedFile.WriteAsync(disk, _path, Encoding.ASCII.GetBytes($"{id}\n"));
                _isSaved = true;
            }
            catch (StorageException failure)
            {
                LogNotSaved(logger, failure.Message);
                await Task.Delay(Retries.After(failures), time, stopping);
            }
        }

        LogKnown(logger, id.Text);
        return id;
    }

    /// <summary>Reads the file. A server without a log belongs to no cluster, so its file is deleted.</summary>
    /// <exception cref="StorageException">The disk fails, or the file is damaged.</exception>
    internal void Load(bool hasLog)
    {
        if (ReplacedFile.ReadText(disk, _path, 2 * RaftClusterId.Length) is not { } text)
        {
            return;
        }

        if (!hasLog)
        {
            disk.Delete(_path);
            disk.SyncDirectory(directory);
            return;
        }

        Adopt(
            RaftClusterId.Parse(text.Trim())
                ?? throw new StorageException(
                    $"{disk.Description}/{_path} does not contain a Raft cluster ID. "
                        + "Copy the file from another server of this cluster. If there is no other server, delete the file"
                )
        );
        _isSaved = true;
    }

    /// <summary>Sets the ID, unless this server already has one.</summary>
    internal void Adopt(RaftClusterId? id)
    {
        if (id is not null && Interlocked.CompareExchange(ref _id, id, null) is null)
        {
            _adopted.TrySetResult(id); // A shutdown may have cancelled the wait.
        }
    }

    /// <summary>
    /// Examines a committed entry. A leader proposes the ID as the payload of a barrier, which Consul ignores.
    /// </summary>
    internal void Observe(LogEntry entry)
    {
        if (entry is { Type: LogEntryType.Barrier, Data.Length: RaftClusterId.Length })
        {
            Adopt(RaftClusterId.Parse(Encoding.ASCII.GetString(entry.Data.Span)));
        }
    }

    internal void Observe(ServerConfiguration committed) =>
        _peers = [.. committed.Servers.Select(static it => it.Id).Union(_peers).Take(PeersMax)];

    [LoggerMessage(LogLevel.Information, "This server belongs to the Raft cluster {Id}")]
    private static partial void LogKnown(ILogger logger, string id);

    [LoggerMessage(LogLevel.Warning, "The Raft cluster ID could not be saved, will retry: {Error}")]
    private static partial void LogNotSaved(ILogger logger, string error);
}
