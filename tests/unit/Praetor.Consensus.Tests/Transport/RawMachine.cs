using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>Stores entries and snapshots as the bytes they are, as the test partner does.</summary>
internal sealed class RawMachine : IStateMachine
{
    // Guards the others.
    private readonly Lock _gate = new();
    private readonly List<string> _entries = [];
    private byte[] _snapshot = [];

    /// <summary>The entries since the last snapshot, in hex.</summary>
    public IReadOnlyList<string> Entries
    {
        get
        {
            lock (_gate)
            {
                return [.. _entries];
            }
        }
    }

    public byte[] Installed
    {
        get
        {
            lock (_gate)
            {
                return _snapshot;
            }
        }
    }

    public ApplyResult? Apply(LogEntry entry)
    {
        lock (_gate)
        {
            _entries.Add(Convert.ToHexStringLower(entry.Data.Span));
        }

        return null;
    }

    public void BatchApplied(LogIndex applied) { }

    public ISnapshotSource Snapshot() => new Source(Installed);

    public void Restore(Stream state, LogIndex index)
    {
        using var copy = new MemoryStream();
        state.CopyTo(copy);
        lock (_gate)
        {
            _snapshot = copy.ToArray();
            _entries.Clear();
        }
    }

    private sealed class Source(byte[] state) : ISnapshotSource
    {
        public ValueTask WriteAsync(Stream destination, CancellationToken stopping) =>
            destination.WriteAsync(state, stopping);

        public void Dispose() { }
    }
}
