using Praetor.Foundation.Wire;
using Praetor.Gossip.Tunnels;
using Praetor.Gossip.Wire;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Gossip.Captures;
using Xunit;

namespace Praetor.Gossip.Tests.Wire;

/// <summary>
/// Goal: no peer brings us down or makes us take memory out of proportion. Method: real frames with things wrong; each
/// is read, or refused by the one exception that the boundary catches.
/// </summary>
public sealed class GossipFuzzTests
{
    // Decompressed and decrypted, and copied as the buffers grow.
    private const long PacketBytesMax = 64 * 1024 + 8L * GossipLimits.PacketInflatedMax;
    private const long StreamBytesMax = 32L * 1024 * 1024;

    [Theory]
    [InlineData("serf-plain")]
    [InlineData("lan-consul")]
    [InlineData("serf-enc16")]
    [FuzzTarget(typeof(PacketCodec))]
    [FuzzTarget(typeof(Compound))]
    [FuzzTarget(typeof(Label))]
    public void Broken_packets_cause_only_the_expected_exception(string pool)
    {
        var codec = new PacketCodec(Capture.Options(pool), new SeededEntropy(new Random(1)));
        var corpus = Capture.Frames(pool).Where(frame => frame.Kind == FrameKind.Packet).Select(frame => frame.Raw);
        DecoderFuzz.Run<GossipFormatException>([.. corpus], bytes => codec.Open(bytes), PacketBytesMax);
    }

    [Fact]
    [FuzzTarget(typeof(PacketFrames))]
    public void Broken_frames_of_a_tunnel_cause_only_the_expected_exception()
    {
        var packets = Capture.Frames("lan-consul").Where(frame => frame.Kind == FrameKind.Packet);
        DecoderFuzz.RunStreams<IOException>(
            [.. packets.Select(frame => PacketFrames.Of(frame.Raw))],
            async bytes =>
            {
                using var tunnel = new MemoryStream(bytes);
                await PacketFrames.ReadAsync(tunnel, CancellationToken.None);
            },
            PacketBytesMax
        );
    }

    [Theory]
    [InlineData("serf-plain")]
    [InlineData("lan-consul")]
    [FuzzTarget(typeof(StreamCodec))]
    [FuzzTarget(typeof(PushPullCodec))]
    [FuzzTarget(typeof(StreamExtent))]
    [FuzzTarget(typeof(MsgPackExtent))]
    public void Broken_streams_cause_only_the_expected_exception(string pool)
    {
        var codec = new StreamCodec(Capture.Options(pool), new SeededEntropy(new Random(1)));
        var frames = Capture.Frames(pool).Where(frame => frame.Kind != FrameKind.Packet);
        var corpus = frames.SelectMany(frame => frame.Messages.Append(frame.Raw));
        DecoderFuzz.Run<GossipFormatException>(
            [.. corpus],
            bytes =>
            {
                var needed = new StreamExtent(isResponse: false).Measure(bytes);
                Assert.True(needed > 0);
                if (needed <= bytes.Length)
                {
                    codec.Open(bytes.AsSpan(0, needed), isResponse: false);
                }
            },
            StreamBytesMax
        );
    }

    [Fact]
    [FuzzTarget(typeof(SwimMessageCodec))]
    [FuzzTarget(typeof(MsgPackReader))]
    public void Broken_messages_cause_only_the_expected_exception()
    {
        var corpus = Capture
            .AllFrames()
            .Where(frame => frame.Kind == FrameKind.Packet)
            .SelectMany(frame => frame.Messages);
        DecoderFuzz.Run<GossipFormatException>([.. corpus], static bytes => SwimMessageCodec.Decode(bytes));
    }

    [Fact]
    [FuzzTarget(typeof(LzwDecoder))]
    public void Broken_compression_is_rejected_as_such()
    {
        var encoder = new Compression();
        var corpus = Capture
            .AllFrames()
            .SelectMany(frame => frame.Messages)
            .Select(message => encoder.Compress(message)[14..]);
        DecoderFuzz.Run<GossipFormatException>(
            [.. corpus],
            static bytes => LzwDecoder.Decode(bytes, GossipLimits.PacketInflatedMax),
            PacketBytesMax
        );
    }
}
