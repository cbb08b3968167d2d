using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Tunnels;
using Praetor.Gossip.Wire;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Gossip.Captures;
using Xunit;

namespace Praetor.Gossip.Tests.Wire;

/// <summary>
/// Goal: no peer brings us down or makes us take memory out of proportion. Method: real frames with things wrong; each
/// is read, or rejected by the one exception that the boundary catches.
/// </summary>
public sealed class GossipFuzzTests
{
    // Decompressed and decrypted, and copied as the buffers grow.
    private const long PacketBytesMax = 64 * 1024 + 8L * GossipLimits.PacketInflatedMax;
    private const long StreamBytesMax = 32L * 1024 * 1024;

    // Separates the messages of a sequence. No msgpack value begins with 0xC1.
    private static readonly byte[] Separator = [0xC1, 0xC1, 0xC1];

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
            [.. packets.Select(frame => PacketFrames.Encode(frame.Raw))],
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
    [InlineData("serf-enc16")]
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

    /// <summary>
    /// Without gossip encryption, any sender reaches the core, where an exception terminates the agent. Each sequence
    /// gets a new member, so that a failure depends only on its own input.
    /// </summary>
    [Fact]
    [FuzzTarget(typeof(SerfCore))]
    public void Member_survives_sequences_of_broken_messages()
    {
        var messages = Capture.AllFrames().SelectMany(frame => frame.Messages).DistinctBy(Convert.ToHexString);
        DecoderFuzz.Run(
            [.. messages.Chunk(3).Select(chunk => chunk.Aggregate((left, right) => [.. left, .. Separator, .. right]))],
            DeliverSequence,
            StreamBytesMax
        );
    }

    private static bool DeliverSequence(byte[] bytes)
    {
        var network = new GossipNetwork(seed: 1, new LayerOptions { IsCompressing = false }) { Loss = 1 };
        // The captured messages refer to these names.
        var member = new GossipMember(network, 1, SwimProfile.Lan, static options => options with { Name = "n1" });
        var sender = new GossipMember(network, 2, SwimProfile.Lan, static options => options with { Name = "n2" });
        sender.IsDown = true;
        member.Know([sender]);
        var isDelivered = false;
        foreach (var range in bytes.AsSpan().Split(Separator))
        {
            if (TryDecode(bytes[range], sender.Address) is { } input)
            {
                member.Step(input);
                network.Run(TimeSpan.FromMilliseconds(400));
                isDelivered = true;
            }
        }

        // The member now gossips about the messages, and its probes and suspicions time out.
        network.Run(TimeSpan.FromSeconds(isDelivered ? 8 : 0));
        return isDelivered;
    }

    private static SwimInput? TryDecode(byte[] message, GossipAddress sender)
    {
        try
        {
            return message is [(byte)MessageKind.PushPull, ..]
                ? new SwimInput.StreamRequested(1, SwimMessageCodec.DecodeFromStream(message))
                : new SwimInput.PacketReceived(sender, [SwimMessageCodec.Decode(message)]);
        }
        catch (GossipFormatException)
        {
            return null;
        }
    }
}
