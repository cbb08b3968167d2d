using Google.Protobuf;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus;
using Praetor.Consensus.Log;
using Praetor.Foundation;
using Praetor.Model.Encoded;
using Praetor.Model.Operations;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Model.Tests.Captures;
using Praetor.Server.Commands;
using Praetor.Server.Sessions;
using Praetor.Server.Verification;
using Praetor.State;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Goal: a server that gets Consul's log holds the state that Consul holds. Method: apply a captured log, and compare
/// what a snapshot of the result would have with the snapshot that the same cluster of Consul took, record by record.
/// </summary>
public sealed class ConsulLogTests
{
    private const ulong SnapshotIndex = 432;

    // The indexes of configuration entries that conflict with others. Consul's snapshot lacks these entries, or has
    // them created later.
    private static readonly string[] RejectedByTheMesh = ["155", "156", "157", "162", "184", "323"];

    // What the entries changed that the capture leaves out: between 325 and 432 it has not all of the most frequent
    // kinds.
    private static readonly string[] ChangedByMissingEntries =
    [
        "ConfigEntry api-gateway apigw",
        "ConfigEntry exported-services default",
        "ConfigEntry http-route hr",
        "ConfigEntry ingress-gateway ingress",
        "ConfigEntry service-defaults redir",
        "ConfigEntry service-resolver api",
        "ConfigEntry service-resolver redir",
        "ConfigEntry service-router api",
        "ConfigEntry service-splitter api",
        "ConfigEntry tcp-route tr",
        "CoordinateBatchUpdate c1",
        "CoordinateBatchUpdate c2",
        "CoordinateBatchUpdate s1",
        "CoordinateBatchUpdate s2",
        "CoordinateBatchUpdate s3",
        "FreeVirtualIP counter",
        "Index coordinates",
        "Index gateway-services",
        "Index service-virtual-ips",
        "ServiceVirtualIP redir",
    ];

    private readonly StateStore _store = new();
    private readonly ServerStateMachine _machine;

    public ConsulLogTests() => _machine = Machine(_store);

    [Fact]
    public void Applying_a_Consul_log_gives_the_same_state_as_in_Consul()
    {
        var rejected = Apply(SnapshotIndex);
        Assert.Equal(
            [
                "92 Missing check 'nocheck' registration",
                "108 invalid session \"00000000-0000-0000-0000-00000000dead\"",
                "187 Sources[1] defines \"old\" more than once",
            ],
            rejected.Where(static text => !RejectedByTheMesh.Contains(text.Split(' ')[0]))
        );
        Assert.Equal(
            RejectedByTheMesh,
            rejected.Select(static text => text.Split(' ')[0]).Except(["92", "108", "187"])
        );
        var expected = ConsulState.Records(ConsulState.Captured);
        var actual = ConsulState.Records(ConsulState.Save(_store, SnapshotIndex));
        var differing = expected.Except(actual).Concat(actual.Except(expected)).Select(record => record.Key);
        Assert.Equal(ChangedByMissingEntries, differing.Distinct().Order(StringComparer.Ordinal));
        Assert.Equal(
            expected.Select(record => record.Key).Except(ChangedByMissingEntries),
            actual.Select(record => record.Key).Except(ChangedByMissingEntries)
        );
    }

    [Fact]
    public void The_whole_captured_log_is_applied() => Apply(ulong.MaxValue);

    /// <summary>
    /// The state keeps the records of these kinds encoded. Their snapshot records are compared above.
    /// </summary>
    [Theory]
    [InlineData(MessageType.Intention, 9)]
    [InlineData(MessageType.ConnectCA, 39)]
    [InlineData(MessageType.ConnectCALeaf, 25)]
    [InlineData(MessageType.FederationState, 27)]
    public void Entries_that_are_kept_encoded_survive_a_round_trip_unchanged(MessageType type, int count) =>
        Assert.All(
            Captured(type, count),
            static bytes =>
                Assert.Equal(RawMsgPack.Describe(bytes), RawMsgPack.Describe(EncodedRecord.Decode(bytes).Encoded))
        );

    /// <summary>Removing a field that is not there writes the message anew, field by field.</summary>
    [Theory]
    [InlineData(MessageType.PeeringWrite, 4)]
    [InlineData(MessageType.PeeringDelete, 1)]
    [InlineData(MessageType.PeeringTrustBundleWrite, 1)]
    [InlineData(MessageType.PeeringSecretsWrite, 1)]
    public void Entries_of_peerings_survive_a_round_trip_unchanged(MessageType type, int count) =>
        Assert.All(Captured(type, count), bytes => Assert.Equal(bytes, Reencoded(type, bytes)));

    private static byte[] Reencoded(MessageType type, byte[] bytes)
    {
        IMessage message = type switch
        {
            MessageType.PeeringWrite => new PeeringWriteRequest(),
            MessageType.PeeringDelete => new PeeringDeleteRequest(),
            MessageType.PeeringTrustBundleWrite => new PeeringTrustBundleWriteRequest(),
            _ => new SecretsWriteRequest(),
        };
        message.MergeFrom(bytes);
        return message.ToByteArray();
    }

    [Fact]
    public void States_have_equal_hashes_whether_they_came_by_log_or_by_snapshot()
    {
        Apply(SnapshotIndex);
        var restored = new StateStore();
        var restore = restored.BeginRestore();
        var saved = ConsulState.Save(_store, SnapshotIndex);
        Assert.Equal(saved.Length, restore.Read(saved));
        restore.Commit();
        Assert.Equal(_store.View().Hash(), restored.View().Hash());

        using var transaction = restored.Begin(SnapshotIndex + 1);
        transaction.KvSet(new Model.Kv.DirEntry { Key = "other" });
        transaction.Commit();
        Assert.NotEqual(_store.View().Hash(), restored.View().Hash());
    }

    [Theory]
    [InlineData(64, "Consul Enterprise")]
    [InlineData(90, "Consul Enterprise")]
    [InlineData(42, "resource API in an unknown form")]
    [InlineData(50, "newer server")]
    public void A_type_that_cannot_be_applied_is_named(byte type, string reason)
    {
        var failure = Assert.Throws<InvariantException>(() => _machine.ApplyAlone(Entry(1, [type, 0x80])));
        Assert.Contains($"type {type} ", failure.Message, StringComparison.Ordinal);
        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unknown_type_that_is_marked_as_safe_to_skip_is_skipped()
    {
        var before = _store.View().Hash();
        _machine.ApplyAlone(Entry(1, [128 | 90, 0x80]));
        Assert.Equal(before, _store.View().Hash());
    }

    /// <summary>
    /// The checkpoint of a state hash, numbers that Consul reserves, and those that a later version of ours may use.
    /// </summary>
    [Theory]
    [InlineData(41)]
    [InlineData(10)]
    [InlineData(34)]
    [InlineData(44)]
    [InlineData(127)]
    public void Entry_type_that_would_crash_Consul_is_flagged_as_safe_to_skip(byte type) =>
        Assert.Equal(type | 0x80, Command.Encode((MessageType)type, new EmptyRequest()).Span[0]);

    [Fact]
    public void Types_of_Consul_are_flagged_as_Consul_flags_them() =>
        Assert.All(
            ConsulLog
                .Entries.Concat(ConsulLog.Rows("raft-log-whole.jsonl").Select(ConsulLog.ReadEntry))
                .Where(entry => entry.Type == LogEntryType.Command && entry.Extensions.IsEmpty)
                .Select(entry => entry.Data.Span[0])
                .Distinct(),
            first => Assert.Equal(first, Command.Encode((MessageType)(first & 0x7f), new EmptyRequest()).Span[0])
        );

    [Fact]
    public void The_checkpoint_of_a_state_hash_is_read() =>
        Assert.Equal(new CommandResult.Checkpoint(7), _machine.ApplyAlone(Entry(7, [0xa9, 0x80])));

    /// <summary>Its extensions were taken for those of a chunk, which ended the server at every start.</summary>
    [Fact]
    public void A_checkpoint_of_the_log_verifier_of_Consul_changes_nothing()
    {
        var before = _store.View().Hash();
        var extensions = Convert.FromHexString("03a59203d6f9d1af01000000000000001c9650305fb15bf0");
        Assert.Equal(CommandResult.Done, _machine.ApplyAlone(Entry(113, (new byte[] { 0xa9, 0xc0 }, extensions))));
        Assert.Equal(before, _store.View().Hash());
    }

    [Fact]
    public void A_large_command_is_applied_when_its_last_part_is_there()
    {
        var command = LargeCommand();
        var parts = CommandChunks.Split(command, opNum: ulong.MaxValue - 1);
        Assert.Equal(3, parts.Count);
        _machine.ApplyAlone(Entry(1, parts[0]));
        _machine.ApplyAlone(Entry(2, parts[1]));

        // The parts are in snapshots: a server that restores one has them when the last comes.
        var other = new StateStore();
        var restore = other.BeginRestore();
        restore.Read(ConsulState.Save(_store, 2));
        restore.Commit();
        Assert.Null(other.View().KvGet(null, "large").Value);
        Assert.Equal(CommandResult.Done, Machine(other).ApplyAlone(Entry(3, parts[2])));
        Assert.Equal(1_300_000, other.View().KvGet(null, "large").Value!.Value!.Length);
        Assert.Equal(3UL, other.View().KvGet(null, "large").Value!.ModifyIndex);
    }

    [Fact]
    public void Parts_of_a_command_whose_leader_lost_its_term_are_discarded()
    {
        var parts = CommandChunks.Split(LargeCommand(), opNum: 7);
        _machine.ApplyAlone(Entry(1, parts[0]));
        _machine.ApplyAlone(Entry(2, parts[1]));
        _machine.ApplyAlone(Entry(3, parts[2], term: 3));
        Assert.Null(_store.View().KvGet(null, "large").Value);
    }

    [Fact]
    public void Rejected_large_command_leaves_no_part_in_the_state()
    {
        var before = ConsulState.Save(_store, 9);
        var parts = CommandChunks.Split(
            LargeCommand(Model.Kv.KvOp.Lock, session: "11111111-2222-3333-4444-555555555555"),
            opNum: 7
        );
        _machine.ApplyAlone(Entry(1, parts[0]));
        _machine.ApplyAlone(Entry(2, parts[1]));
        Assert.IsType<CommandResult.Rejected>(_machine.ApplyAlone(Entry(3, parts[2])));
        Assert.Equal(before, ConsulState.Save(_store, 9));
    }

    [Fact]
    public void Parts_are_marked_as_Consul_marks_them()
    {
        var captured = ConsulLog.Entries.Where(entry => !entry.Extensions.IsEmpty).ToList();
        byte[] command = [.. captured[0].Data.Span, .. captured[1].Data.Span];
        var parts = CommandChunks.Split(command, opNum: 1111816196570290514);
        Assert.Equal(2, parts.Count);
        for (var i = 0; i < parts.Count; i++)
        {
            Assert.Equal(captured[i].Data.ToArray(), parts[i].Data.ToArray());
            Assert.Equal(captured[i].Extensions.ToArray(), parts[i].Extensions.ToArray());
        }
    }

    internal static ServerStateMachine Machine(StateStore store) =>
        new(
            store,
            new LockDelays(new ManualClock()),
            new InvalidationLog(new ManualClock(), NullLogger<InvalidationLog>.Instance),
            new StateHashes(),
            new ServerMetrics(meters: null, "dc1", new ManualClock()).Commands,
            NullLogger<ServerStateMachine>.Instance
        );

    private static List<byte[]> Captured(MessageType type, int count)
    {
        var records = ConsulLog
            .Entries.Where(entry => entry.Type == LogEntryType.Command && entry.Extensions.IsEmpty)
            .Where(entry => (entry.Data.Span[0] & ~Command.IgnoreUnknownFlag) == (int)type)
            .Select(entry => entry.Data[1..].ToArray())
            .ToList();
        Assert.Equal(count, records.Count);
        return records;
    }

    private static ReadOnlyMemory<byte> LargeCommand(string op = Model.Kv.KvOp.Set, string session = "") =>
        Command.Encode(
            MessageType.Kvs,
            new Model.Kv.KvsRequest
            {
                Op = op,
                Entry = new Model.Kv.DirEntry
                {
                    Key = "large",
                    Value = new byte[1_300_000],
                    Session = session,
                },
            }
        );

    /// <summary>Applies the captured log up to an index; returns what was rejected.</summary>
    private List<string> Apply(ulong upTo)
    {
        var rejected = new List<string>();
        foreach (var entry in ConsulLog.Entries)
        {
            if (
                entry.Index.Value <= upTo
                && entry.Type == LogEntryType.Command
                && _machine.ApplyAlone(entry) is CommandResult.Rejected error
            )
            {
                rejected.Add($"{entry.Index.Value} {error.Text}");
            }
        }

        return rejected;
    }

    internal static LogEntry Entry(ulong index, byte[] data) => Entry(index, (data, default));

    private static LogEntry Entry(
        ulong index,
        (ReadOnlyMemory<byte> Data, ReadOnlyMemory<byte> Extensions) part,
        ulong term = 2
    ) =>
        new()
        {
            Index = new LogIndex(index),
            Term = new Term(term),
            Type = LogEntryType.Command,
            Data = part.Data,
            Extensions = part.Extensions,
        };
}
