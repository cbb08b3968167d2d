using System.Buffers;
using CsCheck;
using Praetor.Gossip.Wire;
using Xunit;

namespace Praetor.Gossip.Tests.Wire;

public sealed class LzwTests
{
    [Fact]
    public void Compressed_bytes_decompress_to_the_original() =>
        Gen.OneOf(
                Gen.Byte.Array[0, 6000],
                Gen.Byte[0, 2].Array[0, 6000],
                Gen.Select(Gen.Byte.Array[1, 9], Gen.Int[1, 900], (unit, times) => Repeat(unit, times))
            )
            .Sample(bytes => LzwDecoder.Decode(Fold(bytes), bytes.Length).AsSpan().SequenceEqual(bytes), iter: 2000);

    [Fact]
    public void Reused_encoder_gives_the_same_output_for_the_same_input()
    {
        var encoder = new LzwEncoder();
        byte[] noise = [.. Enumerable.Range(0, 20_000).Select(i => (byte)(i * i >> 3))];
        var first = new ArrayBufferWriter<byte>();
        encoder.Encode(noise, first);
        var second = new ArrayBufferWriter<byte>();
        encoder.Encode(noise, second);

        Assert.Equal(first.WrittenSpan, second.WrittenSpan);
        Assert.Equal(noise, LzwDecoder.Decode(second.WrittenSpan, noise.Length));
    }

    [Fact]
    public void The_verified_response_to_a_ping_decompresses()
    {
        var body = Convert.FromHexString("82a4416c676f00a3427566b70005083a05254c1e366fc29001566a4a99384edea80808");

        var inflated = Compression.Decompress(body, 100);

        Assert.Equal("0282a75061796c6f6164c0a55365714e6f2a", Convert.ToHexStringLower(inflated));
    }

    [Fact]
    public void Stream_that_decompresses_beyond_the_limit_is_rejected()
    {
        var compressed = Fold(new byte[1_000_000]);

        var rejection = Assert.Throws<GossipFormatException>(() => LzwDecoder.Decode(compressed, 65_535));

        Assert.Equal(GossipFault.TooLarge, rejection.Fault);
    }

    [Theory]
    [InlineData("", "no end code")]
    [InlineData("00", "no end code")]
    [InlineData("000d", "no end code")]
    [InlineData("00ff0f", "before it is defined")]
    public void Malformed_streams_are_rejected(string hex, string because)
    {
        var rejection = Assert.Throws<GossipFormatException>(() => LzwDecoder.Decode(Convert.FromHexString(hex), 100));

        Assert.Equal(GossipFault.Malformed, rejection.Fault);
        Assert.Contains(because, rejection.Message, StringComparison.Ordinal);
    }

    private static byte[] Fold(byte[] bytes)
    {
        var output = new ArrayBufferWriter<byte>();
        new LzwEncoder().Encode(bytes, output);
        return output.WrittenSpan.ToArray();
    }

    private static byte[] Repeat(byte[] unit, int times) => [.. Enumerable.Repeat(unit, times).SelectMany(u => u)];
}
