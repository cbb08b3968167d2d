using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Model.Tests.Rpc;

/// <summary>
/// Bug: these lists were encoded whole, up to five times over, before the budget of replies saw a byte of them.
/// </summary>
public sealed class LongReplyTests
{
    private const int Count = 600;

    private static readonly string Text = new('t', 100_000);

    [Fact]
    public void Entries_are_encoded_without_a_buffer_for_all()
    {
        var entry = new ConfigEntry(ConfigEntryKinds.ServiceDefaults, EncodedRecord.Empty.With("Name"u8, Text));
        ConfigEntry[] entries = [.. Enumerable.Repeat(entry, Count)];

        AssertStreams(ConfigEntryMethods.List.ReplyCodec, new() { Entries = entries });
        AssertStreams(ConfigEntryMethods.ListAll.ReplyCodec, new() { Entries = entries });
    }

    [Fact]
    public void Instances_are_encoded_without_a_buffer_for_all()
    {
        CheckServiceNode[] all = [.. Enumerable.Repeat(new CheckServiceNode { Node = new() { Name = Text } }, Count)];
        var codec = HealthMethods.ServiceNodes.ReplyCodec;

        var length = AssertStreams(codec, new() { Nodes = new InstanceList(all) });

        Assert.Equal(codec.MeasureLength(new() { Nodes = all }), length);
    }

    private static long AssertStreams<T>(WireCodec<T> codec, T reply)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var length = codec.MeasureLength(reply);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, length / 2);
        return length;
    }
}
