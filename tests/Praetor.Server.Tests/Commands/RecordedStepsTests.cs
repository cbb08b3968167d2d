using System.Text.Json;
using Praetor.Consensus;
using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Goal: each log entry is decided as Consul 1.16.4 decides it. Method: the whole log of a server of Consul is applied to an empty state. The
/// last entry of each action has a <c>step</c>: Consul's error, if there was one, and the records and indexes in which its snapshot then differed
/// from the one before. All records are compared after each step.
/// </summary>
public sealed class RecordedStepsTests
{
    // Consul refuses these entries by the validation of intentions, which this state machine does not repeat. They are left out.
    private static readonly ulong[] RefusedByTheMesh = [65, 66];

    private readonly StateStore _store = new();
    private readonly SortedDictionary<string, string> _expected = new(StringComparer.Ordinal);

    [Fact]
    public void State_and_refusal_are_those_of_Consul_after_each_step()
    {
        var machine = ConsulLogTests.Machine(_store);
        var steps = 0;
        foreach (var row in ConsulLog.Rows("raft-log-whole.jsonl"))
        {
            var entry = ConsulLog.EntryOf(row);
            if (entry.Type != LogEntryType.Command || RefusedByTheMesh.Contains(entry.Index.Value))
            {
                continue;
            }

            // The recorded texts lack the line ends with which a list of errors ends.
            var refusal = (machine.ApplyAlone(entry) as CommandResult.Refused)?.Text.TrimEnd();
            if (row.TryGetProperty("step", out var step))
            {
                Expect(step);
                var where = $"entry {entry.Index.Value}, {step.GetProperty("what")}";
                var recorded = step.TryGetProperty("refusal", out var text) ? text.GetString() : null;
                Assert.Equal((where, recorded), (where, refusal));
                Assert.True(Differences() is "", $"After {where}:\n{Differences()}");
                steps++;
            }
        }

        Assert.Equal(86, steps);
    }

    [Fact]
    public void Only_entries_that_Consul_refused_are_left_out_of_the_replay() =>
        Assert.Subset(
            ConsulLog
                .Rows("raft-log-whole.jsonl")
                .Where(row => row.TryGetProperty("step", out var step) && step.TryGetProperty("refusal", out _))
                .Select(row => row.GetProperty("index").GetUInt64())
                .ToHashSet(),
            RefusedByTheMesh.ToHashSet()
        );

    [Fact]
    public void Recorded_log_of_a_secondary_datacenter_is_applied_without_a_failed_condition()
    {
        var machine = ConsulLogTests.Machine(_store);
        Assert.All(
            ConsulLog.Rows("raft-log-secondary.jsonl").Select(ConsulLog.EntryOf),
            entry => Assert.Equal(CommandResult.Done, machine.ApplyAlone(entry))
        );
        Assert.Equal(61UL, _store.View().CARoots(null).Index);
    }

    [Fact]
    public void Recorded_pruning_of_CA_roots_is_applied()
    {
        var machine = ConsulLogTests.Machine(_store);
        // The pruning replaces the roots on condition that they are those of index 21.
        var earlier = ConsulLog.Rows("raft-log-secondary.jsonl").Select(ConsulLog.EntryOf).ToList();
        var roots = earlier.Single(it => it.Index.Value == 15);
        machine.ApplyAlone(earlier[0]);
        machine.ApplyAlone(roots with { Index = new LogIndex(21) });

        Assert.All(
            ConsulLog.Rows("raft-log-pruning.jsonl").Select(ConsulLog.EntryOf),
            entry => Assert.Equal(CommandResult.Done, machine.ApplyAlone(entry))
        );
        Assert.Equal(89UL, _store.View().CARoots(null).Index);
    }

    private void Expect(JsonElement step)
    {
        RecordsOf(ConsulLog.Bytes(step, "removed")).ForEach(record => Assert.True(_expected.Remove(record.Key)));
        RecordsOf(ConsulLog.Bytes(step, "written")).ForEach(record => _expected[record.Key] = record.Value);
        foreach (var index in step.GetProperty("indexes").EnumerateObject())
        {
            if (index.Value.ValueKind == JsonValueKind.Null)
            {
                _expected.Remove($"Index {index.Name}");
                continue;
            }

            var moved = new IndexEntry { Key = index.Name, Value = index.Value.GetUInt64() };
            _expected[$"Index {index.Name}"] = Convert.ToHexStringLower(WireRecords.Encode(moved));
        }
    }

    /// <summary>A step has records as a snapshot has them, but no header.</summary>
    private static List<KeyValuePair<string, string>> RecordsOf(byte[] records) =>
        ConsulState.Records([0x80, .. records]);

    private string Differences()
    {
        var actual = ConsulState.Records(ConsulState.Save(_store, 0));
        return string.Join(
            '\n',
            _expected
                .Except(actual)
                .Select(it => $"Consul {it}")
                .Concat(actual.Except(_expected).Select(it => $"ours {it}"))
        );
    }
}
