using System.Buffers;
using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.State.Watches;
using Praetor.TestKit;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.State.Tests.Snapshots;

/// <summary>
/// Snapshots against the <c>state.bin</c> of a Consul 1.16.4 cluster that used nearly every feature, mesh and peering
/// included.
/// </summary>
public sealed class SnapshotTests
{
    private static readonly byte[] Consul = File.ReadAllBytes(
        Path.Combine(AppContext.BaseDirectory, "Snapshots", "consul-1.16.4-state.bin")
    );

    [Fact]
    public void A_snapshot_of_Consul_is_restored_and_saved_again_record_for_record()
    {
        var saved = Save(Restore(Consul), 432);
        // What differs is the order within a map, which Consul leaves to chance.
        Assert.Equal(Canonical(Consul), Canonical(saved));
    }

    /// <summary>Bug: the hashes differed after a correct migration.</summary>
    [Fact]
    public void Table_hashes_ignore_the_order_of_status_conditions()
    {
        Assert.Equal("", DifferingTables(MessageType.ConfigEntry, Gateway("a", "b"), Gateway("b", "a")));
        Assert.Equal("ConfigEntry", DifferingTables(MessageType.ConfigEntry, Gateway("a", "b"), Gateway("a", "c")));

        static ConfigEntryRequest Gateway(params string[] types)
        {
            var status = new EntryStatus
            {
                Conditions = [.. types.Select(static it => new EntryCondition { Type = it })],
            };
            return new(
                ConfigEntry.Create(ConfigEntryKinds.ApiGateway, new ApiGateway { Name = "edge", Status = status })
            );
        }
    }

    /// <summary>Bug: the hashes differed between a server that had loaded a snapshot of Consul and one that had not.</summary>
    [Fact]
    public void Table_hashes_ignore_the_hash_of_a_config_entry_and_the_locality_of_a_node()
    {
        var node = new RegisterRequest { Node = "located", Address = "10.0.0.1" };

        Assert.Equal("", DifferingTables(MessageType.ConfigEntry, Gateway(hash: 1), Gateway(hash: 2)));
        Assert.Equal(
            "",
            DifferingTables(MessageType.Register, node, node with { Locality = new() { Region = "east" } })
        );
        Assert.Equal("Register", DifferingTables(MessageType.Register, node, node with { Address = "10.0.0.2" }));

        static ConfigEntryRequest Gateway(ulong hash) =>
            new(ConfigEntry.Create(ConfigEntryKinds.ApiGateway, new ApiGateway { Name = "edge", Hash = hash }));
    }

    [Theory]
    [InlineData("mesh-topology", "")]
    [InlineData("acl-token-bootstrap", "Index")]
    [InlineData("connect-ca-builtin-serial", "Index")]
    public void Table_hashes_include_only_the_indexes_that_decide_writes(string key, string expected)
    {
        var index = new IndexEntry { Key = key, Value = 500 };

        Assert.Equal(expected, DifferingTables(MessageType.Index, index, index with { Value = 501 }));
    }

    /// <summary>Bug: the snapshot looked corrupt, or a record replaced one in the default namespace.</summary>
    [Theory]
    [InlineData(65, "Namespace", "default", true)]
    [InlineData(2, "Namespace", "shop", true)]
    [InlineData(2, "Partition", "shop", true)]
    [InlineData(0, "Namespace", "shop", true)]
    [InlineData(2, "Namespace", "default", false)]
    [InlineData(2, "Value", "Namespace", false)]
    public void Record_of_Consul_Enterprise_is_named_as_such(byte type, string field, string value, bool isRejected)
    {
        var record = EncodedRecord.Empty.With("Key"u8, "a").With(Encoding.UTF8.GetBytes(field), value);
        if (type == (byte)MessageType.Register)
        {
            record = EncodedRecord.Empty.With("Node"u8, "a").WithEncoded("Service"u8, record.Encoded);
        }

        var error = Record.Exception(() => Restore([.. Consul, type, .. record.Encoded]));

        Assert.Equal(isRejected ? true : null, error?.Message.Contains("Consul Enterprise", StringComparison.Ordinal));
    }

    [Fact]
    public void Saving_is_deterministic()
    {
        var saved = Save(Restore(Consul), 432);
        Assert.Equal(saved, Save(Restore(saved), 432));
    }

    [Fact]
    public void Large_registration_is_restored_only_when_all_its_bytes_have_arrived()
    {
        var request = new RegisterRequest
        {
            Node = "n",
            Check = new HealthCheck { CheckID = "c", Output = new string('x', 20_000) },
        };
        byte[] record = [(byte)MessageType.Register, .. WireRecords.Encode(request)];
        var restore = new StateStore().BeginRestore();
        restore.Read(Save(new StateStore(), 1));

        Assert.All(Enumerable.Range(1, 1000), missing => Assert.Equal(0, restore.Read(record.AsSpan(..^missing))));
        Assert.Equal(record.Length, restore.Read(record));
    }

    [Theory]
    [InlineData(7)]
    [InlineData(100)]
    [InlineData(4096)]
    public void Bytes_may_arrive_in_pieces(int size)
    {
        var store = new StateStore();
        var restore = store.BeginRestore();
        var pending = new ArrayBufferWriter<byte>();
        for (var position = 0; position < Consul.Length; position += size)
        {
            pending.Write(Consul.AsSpan(position, Math.Min(size, Consul.Length - position)));
            var rest = pending.WrittenSpan[restore.Read(pending.WrittenSpan)..].ToArray();
            pending.Clear();
            pending.Write(rest);
        }

        Assert.Equal(0, pending.WrittenCount);
        Assert.Equal(432UL, restore.LastIndex);
        Assert.Equal(259, restore.RecordCount);
    }

    [Fact]
    public void Incomplete_record_remains_unread()
    {
        var restore = new StateStore().BeginRestore();
        Assert.NotEqual(Consul.Length - 1, restore.Read(Consul.AsSpan(0, Consul.Length - 1)));
    }

    [Fact]
    public void A_record_of_a_type_that_does_not_exist_is_rejected()
    {
        var restore = new StateStore().BeginRestore();
        restore.Read(Consul.AsSpan(0, 14));
        var failure = Assert.Throws<WireFormatException>(() => restore.Read([200, 0xc0]));
        Assert.Contains("type 200", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Restored_state_has_the_query_indexes_of_the_snapshot()
    {
        var snapshot = Restore(Consul).View();
        var redis = snapshot.CheckServiceNodes(null, ServiceKey.Local("redis"));
        Assert.Equal(279UL, redis.Index);
        Assert.Equal("redis1", Assert.Single(redis.Value).Service!.ID);
        Assert.Equal("Redis health", Assert.Single(redis.Value[0].Checks!).Name);
        Assert.Equal(277UL, snapshot.NodeServicesByNameOrId(null, "n1", peer: "").Index);
        Assert.Equal(2, snapshot.CheckServiceNodes(null, ServiceKey.Local("api")).Value.Count);
        Assert.Equal("en", Assert.Single(snapshot.Nodes(null, peer: "east").Value).Name);
        Assert.DoesNotContain(snapshot.Nodes(null, peer: "").Value, node => node.PeerName == "east");
        Assert.Equal(431UL, snapshot.KvGet(null, "nothing").Index);
        Assert.Equal(420UL, snapshot.Coordinates(null).Index);
        Assert.Equal(
            ["c1", "c2", "n1", "s1", "s2", "s3"],
            snapshot.Coordinates(null).Value.Select(place => place.Node)
        );
        Assert.Equal(0.25, Assert.Single(snapshot.NodeCoordinates(null, "n1").Value).Coord!.Adjustment);
        Assert.Equal(116UL, snapshot.KvList(null, "del/").Index);
    }

    [Fact]
    public void Snapshot_is_unaffected_by_writes_made_while_it_is_saved()
    {
        var store = Restore(Consul);
        var version = store.View();
        var before = Save(version);
        var output = new ArrayBufferWriter<byte>();
        foreach (var record in version.EncodeRecords(432))
        {
            output.Write(record.Span);
            using var transaction = store.Begin(1000 + (ulong)output.WrittenCount);
            transaction.KvSet(new DirEntry { Key = $"k{output.WrittenCount}" });
            transaction.DeleteNode("c1", peer: "");
            transaction.Commit();
        }

        Assert.Equal(before, output.WrittenSpan.ToArray());
    }

    [Fact]
    public void Restore_wakes_waiting_queries()
    {
        var store = new StateStore();
        using var watch = new WatchSet();
        store.View().KvGet(watch, "a");
        Assert.False(watch.Changed.IsCompleted);
        var restore = store.BeginRestore();
        restore.Read(Consul);
        Assert.False(watch.Changed.IsCompleted);
        restore.Commit();
        Assert.True(watch.Changed.IsCompletedSuccessfully);
    }

    [Fact]
    public void Length_of_a_msgpack_value_is_measured_safely_in_random_bytes()
    {
        var random = new Random(TestSeeds.Shift(7));
        for (var round = 0; round < 2000; round++)
        {
            var bytes = new byte[random.Next(40)];
            random.NextBytes(bytes);
            if (MsgPackLength.Measure(bytes) is { } length)
            {
                Assert.InRange(length, 1, bytes.Length);
                Assert.Equal(length, MsgPackLength.Measure(bytes.AsSpan(0, length)));
                Assert.Null(MsgPackLength.Measure(bytes.AsSpan(0, length - 1)));
            }
        }
    }

    /// <summary>
    /// Each record for itself, behind the header: a change in the whole file mostly breaks the records' lengths only.
    /// </summary>
    [Fact]
    [FuzzTarget(typeof(StateRestore))]
    public void Damaged_records_are_rejected_or_remain_unread_without_a_crash() =>
        DecoderFuzz.Run<WireFormatException>(
            [.. Records(Consul)],
            static bytes =>
            {
                var restore = new StateStore().BeginRestore();
                Assert.InRange(restore.Read(bytes), 0, bytes.Length);
                restore.Commit();
            },
            bytesAllowed: 512 * 1024
        );

    [Fact]
    public void Empty_input_is_rejected_as_a_snapshot()
    {
        var restore = new StateStore().BeginRestore();
        Assert.Equal(0, restore.Read([]));
        Assert.Throws<WireFormatException>(restore.Commit);
    }

    [Fact]
    public void A_snapshot_from_before_peering_gets_the_indexes_it_lacks()
    {
        var state = new StateStoreTesting();
        state.Register("n", "web", check: "c");
        state.Register("m", "db");
        state.Apply(transaction => transaction.DeleteService("m", "db", peer: ""));
        var restored = Restore(WithoutPeers(state.Store)).View();
        Assert.Equal(3UL, restored.Nodes(null, peer: "").Index);
        Assert.Equal(3UL, restored.Services(null, peer: "").Index);
        Assert.Equal(1UL, restored.CheckServiceNodes(null, ServiceKey.Local("web")).Index);
        Assert.Equal(3UL, restored.CheckServiceNodes(null, ServiceKey.Local("db")).Index);
        Assert.Equal(1UL, restored.NodeServicesByNameOrId(null, "n", peer: "").Index);
        Assert.Equal(3UL, restored.NodeChecks(null, "n", peer: "").Index);
    }

    /// <summary>
    /// Bug: a restore lost a node's partition, so the servers disagreed on check-and-set. It also changed how a check
    /// spells its node, so the hashes differed.
    /// </summary>
    [Fact]
    public void Restore_reproduces_nodes_and_checks_exactly()
    {
        var state = new StateStoreTesting();
        state.Apply(static it =>
            it.EnsureNode(
                new Node
                {
                    Name = "n",
                    Address = "10.0.0.1",
                    Partition = "default",
                }
            )
        );
        state.Register("N", check: "c");

        var restored = Restore(Save(state.Now)).View();

        Assert.Equal(state.Now.FindNodeByName("n", "")?.Partition, restored.FindNodeByName("n", "")?.Partition);
        Assert.Equal(state.Now.HashTables().Hash, restored.HashTables().Hash);
    }

    /// <summary>
    /// Bugs: a registration of 250 KB made snapshots of 600 MB, and each restored check had its own copy of the tags.
    /// </summary>
    [Fact]
    public void Checks_duplicate_neither_a_large_node_in_the_snapshot_nor_their_tags_in_memory()
    {
        var state = new StateStoreTesting();
        var request = new RegisterRequest
        {
            Node = "n",
            NodeMeta = WireMap.FromArrays(["a"], [new string('m', 200_000)]),
            Service = new()
            {
                ID = "web",
                Service = "web",
                Tags = [new string('t', 3000)],
            },
            Checks =
            [
                .. Enumerable
                    .Range(0, 100)
                    .Select(static it => new HealthCheck { CheckID = $"{it}", ServiceID = "web" }),
            ],
        };
        state.Apply(transaction => transaction.EnsureRegistration(request));

        var saved = Save(state.Store, 1);
        var restored = Restore(saved).View();

        Assert.Equal(state.Now.Hash(), restored.Hash());
        Assert.Multiple(
            () => Assert.InRange(saved.Length, 0, 5_000_000),
            () =>
                Assert.Same(
                    restored.FindCheck("n", "0", peer: "")!.ServiceTags,
                    restored.FindCheck("n", "99", peer: "")!.ServiceTags
                )
        );
    }

    /// <summary>What Consul 1.10 would have written: index records without peers, and none for nodes.</summary>
    private static byte[] WithoutPeers(StateStore store)
    {
        var output = new ArrayBufferWriter<byte>();
        foreach (var record in store.View().EncodeRecords(3))
        {
            if (record.Span[0] != (byte)MessageType.Index)
            {
                output.Write(record.Span);
                continue;
            }

            var entry = WireRecords.Decode<IndexEntry>(record.Span[1..]);
            var name = entry.Key.Replace("peer.~:", "", StringComparison.Ordinal);
            if (!name.StartsWith("node", StringComparison.Ordinal) || name == "nodes")
            {
                output.Write([(byte)MessageType.Index]);
                WireRecords.Encode(entry with { Key = name }, output);
            }
        }

        return output.WrittenSpan.ToArray();
    }

    private static StateStore Restore(byte[] bytes)
    {
        var store = new StateStore();
        var restore = store.BeginRestore();
        Assert.Equal(bytes.Length, restore.Read(bytes));
        restore.Commit();
        return store;
    }

    /// <summary>Adds each record to Consul's snapshot, and compares the two states.</summary>
    private static string DifferingTables<T>(MessageType type, T first, T second)
        where T : IWireRecord<T>
    {
        var left = Restore([.. Consul, (byte)type, .. WireRecords.Encode(first)]).View().HashTables();
        var right = Restore([.. Consul, (byte)type, .. WireRecords.Encode(second)]).View().HashTables();
        Assert.NotNull(left.Tables);
        Assert.NotNull(right.Tables);
        var names = string.Join(' ', left.Tables.Except(right.Tables).Select(static it => it.Key));
        Assert.Equal(names.Length == 0, left.Hash == right.Hash);
        return names;
    }

    private static byte[] Save(StateStore store, ulong index) => Save(store.View(), index);

    private static byte[] Save(StateView snapshot, ulong index = 432)
    {
        var output = new ArrayBufferWriter<byte>();
        foreach (var record in snapshot.EncodeRecords(index))
        {
            output.Write(record.Span);
        }

        return output.WrittenSpan.ToArray();
    }

    /// <summary>One text for each record, with the pairs of its maps in order.</summary>
    private static List<string> Canonical(byte[] bytes)
    {
        var records = new List<string>();
        var position = 0;
        while (position < bytes.Length)
        {
            var type = records.Count == 0 ? "" : $"{bytes[position++]} ";
            // The reader is an independent measure of where a record ends.
            var reader = new MsgPackReader(bytes.AsSpan(position));
            records.Add(type + Text(ref reader));
            position += reader.Position;
        }

        return records;
    }

    private static string Text(ref MsgPackReader reader)
    {
        var parts = new List<string>();
        switch (reader.NextKind)
        {
            case MsgPackKind.Map:
                for (var count = reader.EnterMap(); count > 0; count--)
                {
                    parts.Add($"{Text(ref reader)}: {Text(ref reader)}");
                }

                reader.Leave();
                parts.Sort(StringComparer.Ordinal);
                return "{" + string.Join(", ", parts) + "}";
            case MsgPackKind.Array:
                for (var count = reader.EnterArray(); count > 0; count--)
                {
                    parts.Add(Text(ref reader));
                }

                reader.Leave();
                return "[" + string.Join(", ", parts) + "]";
            case MsgPackKind.Raw:
                return Nested(reader.ReadRaw());
            default:
                var start = reader.Position;
                var copy = reader;
                reader.Skip();
                return $"{copy.NextKind} {Scalar(ref copy)} ({reader.Position - start})";
        }
    }

    /// <summary>
    /// Configuration entries are encoded into a raw string: a text, then a map; one kind has its map in another one.
    /// </summary>
    private static string Nested(ReadOnlySpan<byte> raw)
    {
        var reader = new MsgPackReader(raw);
        var text = new StringBuilder();
        try
        {
            while (!reader.IsAtEnd)
            {
                var isMap = reader.NextKind == MsgPackKind.Map;
                text.Append(Text(ref reader));
                if (isMap && reader.IsAtEnd)
                {
                    return text.ToString();
                }
            }
        }
        catch (WireFormatException)
        {
            // It is a text or plain bytes.
        }

        return Convert.ToHexStringLower(raw);
    }

    private static string Scalar(ref MsgPackReader reader) =>
        reader.NextKind switch
        {
            MsgPackKind.Nil => "",
            MsgPackKind.Boolean => reader.ReadBoolean().ToString(),
            MsgPackKind.Whole => reader.IsNextUInt64 ? $"{reader.ReadUInt64()}" : $"{reader.ReadInt64()}",
            _ => BitConverter.DoubleToInt64Bits(reader.ReadDouble()).ToString("x", null),
        };

    private static IEnumerable<byte[]> Records(byte[] snapshot)
    {
        var header = MsgPackLength.Measure(snapshot) ?? 0;
        for (var at = header; at < snapshot.Length; )
        {
            var length = 1 + (MsgPackLength.Measure(snapshot.AsSpan(at + 1)) ?? 0);
            yield return [.. snapshot.AsSpan(0, header), .. snapshot.AsSpan(at, length)];
            at += length;
        }
    }
}
