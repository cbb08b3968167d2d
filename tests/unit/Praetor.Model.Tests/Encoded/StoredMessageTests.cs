using Google.Protobuf;
using Praetor.Model.Encoded;
using Praetor.Model.Protos;
using Xunit;

namespace Praetor.Model.Tests.Encoded;

public sealed class StoredMessageTests
{
    [Fact]
    public void Stored_message_changes_neither_with_its_source_nor_with_a_copy()
    {
        var source = new Peering { Remote = new RemoteInfo { Datacenter = "dc2" } };
        var stored = new StoredMessage<Peering>(source);

        source.Remote.Datacenter = "source";
        stored.Copy().Remote.Datacenter = "copy";

        Assert.Equal("dc2", stored.Copy().Remote.Datacenter);
    }

    [Fact]
    public void Field_of_a_newer_version_survives_a_change()
    {
        // The name "a", and field 99 with the number 7.
        var peering = new StoredMessage<Peering>(ProtobufMessages.Decode<Peering>([0x12, 1, 0x61, 0x98, 6, 7])).Copy();

        peering.ModifyIndex = 5;

        Assert.Equal([0x12, 1, 0x61, 0x60, 5, 0x98, 6, 7], new StoredMessage<Peering>(peering).Encode());
    }

    [Fact]
    public void Pairs_of_a_map_are_sorted_and_keep_their_empty_values()
    {
        byte[] a = [0x2a, 5, 0x0a, 1, 0x61, 0x12, 0];
        byte[] b = [0x2a, 5, 0x0a, 1, 0x62, 0x12, 0];
        var peering = ProtobufMessages.Decode<Peering>([.. b, .. a]);

        peering.Meta.SortBy(static pair => pair.Key);

        Assert.Equal([.. a, .. b], peering.ToByteArray());
    }
}
