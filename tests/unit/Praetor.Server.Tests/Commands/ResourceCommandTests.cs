using System.Buffers;
using Praetor.Foundation;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.State;
using Praetor.TestKit.Fuzzing;
using Xunit;
using static Praetor.TestKit.Wire.ProtobufMessage;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Goal: resources that a leader of Consul writes are in this server's snapshots. Method: entries that are built here,
/// for the cases that the recorded log of <see cref="RecordedStepsTests"/> lacks.
/// </summary>
public sealed class ResourceCommandTests
{
    private const string Uid = "01HCZ8X5V3Q9M2K7T4B6N0R1SA";
    private const string OtherUid = "01HCZ8X5V3Q9M2K7T4B6N0R1SB";
    private const byte Type = (byte)MessageType.ResourceOperation;

    private readonly StateStore _store = new();
    private readonly ServerStateMachine _machine;
    private ulong _index = 10;

    public ResourceCommandTests() => _machine = ConsulLogTests.Machine(_store);

    [Fact]
    public void Written_resource_has_the_index_of_its_entry_as_version_and_keeps_its_other_fields()
    {
        Assert.Equal(CommandResult.Done, Apply(Write(Resource(Id(), "", "first"))));
        Assert.Equal([Resource(Id(), "11", "first")], Saved(_store));

        Assert.Equal(CommandResult.Done, Apply(Write(Resource(Id(groupVersion: "v2"), "11", "second"))));
        Assert.Equal([Resource(Id(groupVersion: "v2"), "12", "second")], Saved(_store));
    }

    [Theory]
    [InlineData("web", Uid, "")]
    [InlineData("web", Uid, "10")]
    [InlineData("web", Uid, "abc")]
    [InlineData("web", OtherUid, "11")]
    [InlineData("absent", Uid, "11")]
    public void Write_with_another_version_or_UID_changes_nothing(string name, string uid, string version)
    {
        Apply(Write(Resource(Id(), "", "first")));
        Assert.Equal(CommandResult.NotDone, Apply(Write(Resource(Id(name, uid), version, "second"))));
        Assert.Equal([Resource(Id(), "11", "first")], Saved(_store));
    }

    [Theory]
    [InlineData("web", Uid, "11", true, 0)]
    [InlineData("web", Uid, "10", false, 1)]
    [InlineData("web", OtherUid, "11", true, 1)]
    [InlineData("absent", Uid, "11", true, 1)]
    public void Deletion_needs_the_version_and_the_UID(string name, string uid, string version, bool isDone, int left)
    {
        Apply(Write(Resource(Id(), "", "first")));
        Assert.Equal(isDone ? CommandResult.Done : CommandResult.NotDone, Apply(Delete(Id(name, uid), version)));
        Assert.Equal(left, Saved(_store).Count);
    }

    [Fact]
    public void Resources_differ_by_name_type_and_tenancy()
    {
        byte[][] ids =
        [
            Id(),
            Id("Web"),
            Id(kind: "Workload"),
            Id(group: "mesh"),
            Id(tenancy: "a/default/local"),
            Id(tenancy: "default/a/local"),
            Id(tenancy: "default/default/a"),
        ];
        Assert.All(ids, id => Assert.Equal(CommandResult.Done, Apply(Write(Resource(id, "", "")))));
        Assert.Equal(ids.Length, Saved(_store).Count);
    }

    [Fact]
    public void Entry_changes_a_resource_that_came_in_a_snapshot()
    {
        Restore(_store, Resource(Id(), "7", "first"));
        Assert.Equal(CommandResult.Done, Apply(Write(Resource(Id(), "7", "second"))));
        Assert.Equal([Resource(Id(), "11", "second")], Saved(_store));
    }

    [Theory]
    [InlineData(5)]
    [InlineData(6)]
    public void Order_of_the_metadata_or_the_status_does_not_change_the_state_hash(int map)
    {
        var (a, b) = (Field(map, Field(1, "a")), Field(map, Field(1, "b")));
        var other = new StateStore();
        Restore(_store, [.. Field(1, Id()), .. a, .. b]);
        Restore(other, [.. Field(1, Id()), .. b, .. a]);
        Assert.Equal(_store.View().Hash(), other.View().Hash());
    }

    [Fact]
    public void Snapshot_records_in_an_unknown_format_are_kept_unchanged()
    {
        byte[][] records =
        [
            [0xff, 0xff],
            Resource(Id(uid: "short"), "7", "a"),
            Resource(Id(uid: "short"), "7", "b"),
        ];
        Restore(_store, records);
        Assert.Equal(records.Select(Convert.ToHexString).Order(), Saved(_store).Select(Convert.ToHexString).Order());
    }

    [Fact]
    public void Snapshot_keeps_resources_whose_IDs_differ_only_in_the_group_version()
    {
        byte[][] records = [Resource(Id(), "7", "a"), Resource(Id(groupVersion: "v2"), "8", "b")];
        Restore(_store, records);
        Assert.Equal(records.Select(Convert.ToHexString).Order(), Saved(_store).Select(Convert.ToHexString).Order());
    }

    [Fact]
    public void Log_entry_in_an_unknown_format_stops_the_server()
    {
        byte[][] entries =
        [
            [],
            [0x08, 3],
            [0x08, 1, .. Field(3, Field(1, Resource(Id(), "", "")))],
            Write(Resource(Id(name: Uid, uid: "web"), "", "")),
            Write(Resource(Id(kind: ""), "", "")),
            Delete(Id(name: ""), "11"),
            Delete([0xff], "11"),
        ];
        Assert.All(entries, entry => Assert.Throws<InvariantException>(() => Apply(entry)));
    }

    [Fact]
    [FuzzTarget(typeof(ResourceCommands))]
    public void Broken_entries_are_applied_or_reported_as_unknown()
    {
        Apply(Write(Resource(Id(), "", "first")));
        DecoderFuzz.Run(
            [Write([.. Resource(Id(), "11", "second"), .. Field(5, Field(1, "a"))]), Delete(Id(), "11")],
            bytes =>
            {
                using var transaction = _store.Begin(_index + 1);
                return ResourceCommands.Apply(transaction, bytes) is not null;
            }
        );
    }

    private CommandResult Apply(byte[] entry) => _machine.ApplyAlone(ConsulLogTests.Entry(++_index, [Type, .. entry]));

    private static byte[] Write(byte[] resource) => [0x08, 1, .. Field(2, Field(1, resource))];

    private static byte[] Delete(byte[] id, string version) =>
        [0x08, 2, .. Field(3, [.. Field(1, id), .. Field(2, version)])];

    private static byte[] Resource(byte[] id, string version, string content) =>
        [.. Field(1, id), .. Field(3, version), .. Field(4, OtherUid), .. Field(7, Field(2, content))];

    private static byte[] Id(
        string name = "web",
        string uid = Uid,
        string kind = "Service",
        string groupVersion = "v1",
        string group = "catalog",
        string tenancy = "default/default/local"
    ) =>
        [
            .. Field(1, uid),
            .. Field(2, name),
            .. Field(3, [.. Field(1, group), .. Field(2, groupVersion), .. Field(3, kind)]),
            .. Field(4, [.. tenancy.Split('/').SelectMany(static (part, at) => Field(at + 1, part))]),
        ];

    private static void Restore(StateStore store, params byte[][] resources)
    {
        var state = new ArrayBufferWriter<byte>();
        foreach (var resource in resources)
        {
            // The type of a record is one byte, as msgpack writes a small number.
            new MsgPackWriter(state).WriteUInt64(Type);
            new MsgPackWriter(state).WriteRaw(resource);
        }

        var restore = store.BeginRestore();
        restore.Read([.. ConsulState.Save(new StateStore(), 10), .. state.WrittenSpan]);
        restore.Commit();
    }

    private static List<byte[]> Saved(StateStore store) =>
        [
            .. store
                .View()
                .EncodeRecords(100)
                .Where(static record => record.Span[0] == Type)
                .Select(static record => new MsgPackReader(record.Span[1..]).ReadRaw().ToArray()),
        ];
}
