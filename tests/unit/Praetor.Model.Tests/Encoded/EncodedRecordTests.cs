using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Tests.Captures;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Model.Tests.Encoded;

public sealed class EncodedRecordTests
{
    private static readonly EncodedRecord Token = EncodedRecord
        .Empty.With("SecretID"u8, "s")
        .With("CreateIndex"u8, 300)
        .With("Policies"u8, [EncodedRecord.Empty.With("ID"u8, "p")])
        .WithNil("Roles"u8);

    /// <summary>Bug: entries full of such maps took several times the quota that they were counted for.</summary>
    [Fact]
    public void Heap_size_estimate_of_an_encoded_map_is_close_to_its_decoded_size()
    {
        var pairs = Enumerable
            .Range(10, 64)
            .ToDictionary(static it => $"{it}", static _ => "v", StringComparer.Ordinal);
        var map = pairs.Aggregate(
            EncodedRecord.Empty,
            static (all, it) => all.With(Encoding.UTF8.GetBytes(it.Key), it.Value)
        );

        Assert.InRange(map.HeapBytes() / (double)HeapSize.EstimateMap(pairs, HeapSize.EstimateText), 0.9, 1.5);
    }

    [Fact]
    public void Captured_messages_survive_a_round_trip_unchanged()
    {
        foreach (var capture in Capture.Log.Where(capture => capture.Kind != "CoordinateBatchUpdate"))
        {
            Assert.Equal(
                RawMsgPack.Describe(capture.Bytes),
                RawMsgPack.Describe(EncodedRecord.Decode(capture.Bytes).Encoded)
            );
        }
    }

    [Fact]
    public void Fields_are_sorted_by_their_bytes_regardless_of_the_input_order()
    {
        var other = EncodedRecord
            .Empty.WithNil("Roles"u8)
            .With("Policies"u8, [EncodedRecord.Empty.With("ID"u8, "p")])
            .With("SecretID"u8, "s")
            .With("CreateIndex"u8, 300);
        Assert.Equal(Token.Encoded, other.Encoded);
        // {"b": {"d": 1, "c": 2}, "a": 3}, as Go might write it.
        byte[] unordered = [0x82, 0xa1, 0x62, 0x82, 0xa1, 0x64, 1, 0xa1, 0x63, 2, 0xa1, 0x61, 3];
        byte[] ordered = [0x82, 0xa1, 0x61, 3, 0xa1, 0x62, 0x82, 0xa1, 0x63, 2, 0xa1, 0x64, 1];
        Assert.Equal(ordered, EncodedRecord.Decode(unordered).Encoded);
    }

    /// <summary>Bug: each level copied all that was within it.</summary>
    [Fact]
    public void Nested_maps_are_copied_once()
    {
        var text = EncodedRecord.Empty.With("a"u8, new string('x', 100_000));
        var nested = Enumerable
            .Range(0, 50)
            .Aggregate(text, static (inner, _) => EncodedRecord.Empty.WithEncoded("a"u8, inner.Encoded));
        var before = GC.GetAllocatedBytesForCurrentThread();

        var copy = EncodedRecord.Decode(nested.Encoded);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1_000_000);
        Assert.Equal(nested.Encoded, copy.Encoded);
    }

    /// <summary>
    /// Bug: each field copied those before it, so an entry with 20,000 unknown fields took 16 s to list.
    /// </summary>
    [Fact]
    public void Unknown_fields_are_collected_in_one_pass()
    {
        var unknown = Enumerable
            .Range(0, 200)
            .Aggregate(
                EncodedRecord.Empty,
                static (record, n) => record.With(Encoding.UTF8.GetBytes($"u{n}"), new string('x', 500))
            );
        var all = unknown.With("SecretID"u8, "other");
        var before = GC.GetAllocatedBytesForCurrentThread();

        var rest = all.Without(Token);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1_000_000);
        Assert.Equal(unknown.Encoded, rest.Encoded);
    }

    [Fact]
    public void Fields_are_read_and_missing_ones_are_zero_values()
    {
        Assert.Equal("s", Token.Text("SecretID"u8));
        Assert.Equal(300UL, Token.CreateIndex);
        Assert.Equal("p", Assert.Single(Token.Records("Policies"u8)).Text("ID"u8));
        Assert.Empty(Token.Records("Roles"u8));
        Assert.False(Token.Has("Roles"u8));
        Assert.Null(Token.Record("Nothing"u8));
        Assert.Equal("", Token.Text("Nothing"u8));
        Assert.Equal(0UL, Token.ModifyIndex);
        Assert.Equal("t", Token.With("SecretID"u8, "t").Text("SecretID"u8));
    }

    [Fact]
    public void Field_of_the_wrong_type_is_a_format_error()
    {
        Assert.Throws<WireFormatException>(() => Token.Text("CreateIndex"u8));
        Assert.Throws<WireFormatException>(() => Token.Record("SecretID"u8));
        Assert.Throws<WireFormatException>(() => Token.Records("SecretID"u8));
        Assert.Throws<WireFormatException>(() => EncodedRecord.Decode([0x01]));
        Assert.Throws<WireFormatException>(() => EncodedRecord.Decode([0x80, 0x80]));
    }

    [Fact]
    public void Arbitrary_bytes_are_decoded_or_rejected()
    {
        var random = new Random(TestSeeds.Shift(5));
        for (var round = 0; round < 20_000; round++)
        {
            var bytes = new byte[random.Next(1, 40)];
            random.NextBytes(bytes);
            bytes[0] = (byte)(0x80 | (bytes[0] & 0x0f));
            try
            {
                var record = EncodedRecord.Decode(bytes);
                Assert.Equal(record.Encoded, EncodedRecord.Decode(record.Encoded).Encoded);
            }
            catch (WireFormatException failure)
            {
                Assert.NotEmpty(failure.Message);
            }
        }
    }

    [Fact]
    public void Entries_with_equal_content_have_the_same_hash()
    {
        var entry = new ConfigEntry("service-defaults", EncodedRecord.Empty.With("Name"u8, "web"));
        var later = entry with { Content = entry.Content.WithIndexes(3, 4) };
        var other = entry with { Content = entry.Content.With("Protocol"u8, "http") };
        Assert.Equal(entry.WithHash().Content.Number("Hash"u8), later.WithHash().Content.Number("Hash"u8));
        Assert.Equal(entry.WithHash().Content.Number("Hash"u8), entry.WithHash().WithHash().Content.Number("Hash"u8));
        Assert.NotEqual(entry.WithHash().Content.Number("Hash"u8), other.WithHash().Content.Number("Hash"u8));
    }
}
