using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Model.Tests.Catalog;

public sealed class InstanceListCodecTests
{
    /// <summary>More lists than slots, of equal length, and alike in the bytes that choose the slot.</summary>
    [Fact]
    public void Lists_that_differ_only_in_their_last_instance_are_not_confused()
    {
        for (var port = 1000; port < 2000; port++)
        {
            var instances = Instances(port);
            var shared = new IndexedCheckServiceNodes { Nodes = new InstanceList(instances), NotModified = true };
            var bytes = WireRecords.Encode(shared with { Nodes = instances });
            for (var repeat = 0; repeat < 2; repeat++)
            {
                Assert.Equal(bytes, WireRecords.Encode(shared));
                Assert.Equal(bytes, WireRecords.Encode(Decode(bytes)));
            }
        }
    }

    /// <summary>A garbage collection between two replies forgets the list, so not every pair shares it.</summary>
    [Fact]
    public void Replies_with_the_same_instances_share_their_list()
    {
        var replies = Enumerable
            .Range(1, 100)
            .Select(static index => new IndexedCheckServiceNodes { Index = (ulong)index, Nodes = Instances(80) })
            .Select(static reply => Decode(WireRecords.Encode(reply)))
            .ToList();

        Assert.Equal(Enumerable.Range(1, 100), replies.Select(static reply => (int)reply.Index));
        Assert.Contains(
            replies.Zip(replies.Skip(1)),
            static pair => ReferenceEquals(pair.First.Nodes, pair.Second.Nodes)
        );
    }

    private static IndexedCheckServiceNodes Decode(byte[] bytes) => WireRecords.Decode<IndexedCheckServiceNodes>(bytes);

    private static CheckServiceNode[] Instances(int lastPort) =>
        [
            new() { Service = new() { ID = new string('a', 2000) } },
            new()
            {
                Service = new() { ID = "b", Port = lastPort },
            },
        ];
}
