using System.Text.Json;
using Praetor.Consensus;
using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Goal: each log entry is decided as Consul 1.16.4 decides it. Method: the whole log of a server of Consul is applied
/// to an empty state. The last entry of each action has a <c>step</c>: Consul's error, if there was one, and the
/// records and indexes in which its snapshot then differed from the one before. All records are compared after each
/// step.
/// </summary>
public sealed class RecordedStepsTests
{
    private readonly StateStore _store = new();
    private readonly SortedDictionary<string, string> _expected = new(StringComparer.Ordinal);

    [Fact]
    public void State_and_rejection_are_those_of_Consul_after_each_step()
    {
        var machine = ConsulLogTests.Machine(_store);
        var steps = 0;
        foreach (var row in ConsulLog.Rows("raft-log-whole.jsonl"))
        {
            var entry = ConsulLog.ReadEntry(row);
            if (entry.Type != LogEntryType.Command)
            {
                continue;
            }

            // The recorded texts lack the line ends with which a list of errors ends.
            var rejection = (machine.ApplyAlone(entry) as CommandResult.Rejected)?.Text.TrimEnd();
            if (row.TryGetProperty("step", out var step))
            {
                Expect(step);
                var where = $"entry {entry.Index.Value}, {step.GetProperty("what")}";
                var recorded = step.TryGetProperty("refusal", out var text) ? text.GetString() : null;
                Assert.Equal((where, recorded), (where, rejection));
                Assert.True(Differences() is "", $"After {where}:\n{Differences()}");
                steps++;
            }
        }

        Assert.Equal(88, steps);
    }

    /// <summary>
    /// A leader of Praetor checks a change before it proposes it. It must reject what Consul rejects in the log, with
    /// that text, and no more.
    /// </summary>
    [Fact]
    public void Leader_validates_each_config_entry_change_as_the_state_machine_does()
    {
        var (machine, rejections) = (ConsulLogTests.Machine(_store), 0);
        foreach (
            var entry in ConsulLog
                .Rows("raft-log-whole.jsonl")
                .Select(ConsulLog.ReadEntry)
                .Where(static it => it.Type == LogEntryType.Command)
        )
        {
            var (isDecided, decided) = Decide(
                entry.Data.Span,
                new EntryLimits(_store.View().EntrySet(null).Value, isLimited: true, mayReachConsul: true)
            );
            var applied = (machine.ApplyAlone(entry) as CommandResult.Rejected)?.Text;
            Assert.True(
                !isDecided || decided?.Text == applied,
                $"Entry {entry.Index.Value}: {decided} instead of {applied}"
            );
            rejections += decided is null ? 0 : 1;
        }

        Assert.InRange(rejections, 10, 100);

        (bool IsDecided, RpcError? Fault) Decide(ReadOnlySpan<byte> command, EntryLimits limits) =>
            (MessageType)command[0] switch
            {
                MessageType.Intention
                    when WireRecords.Decode<IntentionRequest>(command[1..]) is { Mutation: { } mutation } request => (
                    true,
                    limits.Validate(request.Op, mutation)
                ),

                // The state alone rejects a missing name and a protocol of another type, before any costly check.
                MessageType.ConfigEntry
                    when WireRecords.Decode<ConfigEntryRequest>(command[1..])
                        is { Op: ConfigEntryOp.Upsert, Entry: { Name: not "" } written }
                        && ProxyProtocol.TryCopy(written, out _, out _) => (
                    true,
                    EntryDecision.DecideWrite(written, _store.View().EntrySet(null).Value, limits.IsLimited).Error
                        ?? limits.Validate(written)
                ),
                _ => (false, null),
            };
    }

    [Fact]
    public void Recorded_log_of_a_secondary_datacenter_is_applied_without_a_failed_condition()
    {
        var machine = ConsulLogTests.Machine(_store);
        Assert.All(
            ConsulLog.Rows("raft-log-secondary.jsonl").Select(ConsulLog.ReadEntry),
            entry => Assert.Equal(CommandResult.Done, machine.ApplyAlone(entry))
        );
        Assert.Equal(61UL, _store.View().CARoots(null).Index);
    }

    [Fact]
    public void Recorded_pruning_of_CA_roots_is_applied()
    {
        var machine = ConsulLogTests.Machine(_store);
        // The pruning replaces the roots on condition that they are those of index 21.
        var earlier = ConsulLog.Rows("raft-log-secondary.jsonl").Select(ConsulLog.ReadEntry).ToList();
        var roots = earlier.Single(it => it.Index.Value == 15);
        machine.ApplyAlone(earlier[0]);
        machine.ApplyAlone(roots with { Index = new LogIndex(21) });

        Assert.All(
            ConsulLog.Rows("raft-log-pruning.jsonl").Select(ConsulLog.ReadEntry),
            entry => Assert.Equal(CommandResult.Done, machine.ApplyAlone(entry))
        );
        Assert.Equal(89UL, _store.View().CARoots(null).Index);
    }

    private void Expect(JsonElement step)
    {
        ReadRecords(ConsulLog.Bytes(step, "removed")).ForEach(record => Assert.True(_expected.Remove(record.Key)));
        ReadRecords(ConsulLog.Bytes(step, "written")).ForEach(record => _expected[record.Key] = record.Value);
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
    private static List<KeyValuePair<string, string>> ReadRecords(byte[] records) =>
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
