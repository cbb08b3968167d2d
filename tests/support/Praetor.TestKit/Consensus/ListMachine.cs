using System.Text;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;

namespace Praetor.TestKit.Consensus;

/// <summary>A state machine that remembers every command with its index: what went wrong shows at once.</summary>
public sealed class ListMachine : IStateMachine
{
    private readonly List<(ulong Index, string Command)> _applied = [];
    private long _batchBytes;

    /// <summary>All commands, those from snapshots included, in order.</summary>
    public IReadOnlyList<(ulong Index, string Command)> Applied => _applied;

    public IEnumerable<string> Commands => _applied.Select(entry => entry.Command);

    /// <summary>The last index of the last batch.</summary>
    public LogIndex Batch { get; private set; }

    /// <summary>The total length of the commands in the largest batch.</summary>
    public long LargestBatchBytes { get; private set; }

    public int Restores { get; private set; }

    public ApplyResult? Apply(LogEntry entry)
    {
        var command = Encoding.UTF8.GetString(entry.Data.Span);
        _applied.Add((entry.Index.Value, command));
        _batchBytes += entry.Data.Length;
        return new Did(command);
    }

    public void BatchApplied(LogIndex applied)
    {
        Batch = applied;
        LargestBatchBytes = Math.Max(LargestBatchBytes, _batchBytes);
        _batchBytes = 0;
    }

    public ISnapshotSource Snapshot() => new Picture([.. _applied]);

    public void Restore(Stream state, LogIndex index)
    {
        Restores++;
        _applied.Clear();
        using var reader = new BinaryReader(state, Encoding.UTF8, leaveOpen: true);
        for (var count = reader.ReadInt32(); count > 0; count--)
        {
            _applied.Add((reader.ReadUInt64(), reader.ReadString()));
        }
    }

    /// <summary>The response to a command: its own text.</summary>
    public sealed record Did(string Command) : ApplyResult;

    private sealed class Picture((ulong Index, string Command)[] applied) : ISnapshotSource
    {
        public ValueTask WriteAsync(Stream destination, CancellationToken stopping)
        {
            using var writer = new BinaryWriter(destination, Encoding.UTF8, leaveOpen: true);
            writer.Write(applied.Length);
            foreach (var (index, command) in applied)
            {
                writer.Write(index);
                writer.Write(command);
            }

            return ValueTask.CompletedTask;
        }

        public void Dispose()
        {
            // Nothing is held.
        }
    }
}
