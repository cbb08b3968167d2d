using Praetor.Configuration;
using Praetor.Foundation.Storage;
using Praetor.Platform.Storage;

namespace Praetor.Composition;

/// <summary>
/// The agent's data directory. It is locked from before the first access until the agent exits, so that a second agent
/// cannot change it. With <c>-dev</c>, it exists only in memory.
/// </summary>
internal sealed class DataDirectory : IDisposable
{
    public const string LockFile = "agent.lock";

    private readonly IDisposable? _lock;

    /// <exception cref="StorageException">Another process holds the lock, or the disk fails.</exception>
    public DataDirectory(AgentConfig config)
    {
        if (config.DevMode)
        {
            Disk = new MemoryDisk();
            return;
        }

        Disk = new FileDisk(config.Node.DataDirectory);
        Disk.CreateDirectory("");
        _lock = Disk.Lock(LockFile);
    }

    public IDisk Disk { get; }

    public void Dispose() => _lock?.Dispose();
}
