using Praetor.Consensus.Transport;
using Praetor.Foundation.Wire;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

public sealed class RaftStreamReaderTests
{
    /// <summary>Seven bytes reserved 79 MiB, on each of as many connections as a peer opened.</summary>
    [Fact]
    public async Task Memory_is_reserved_for_what_has_arrived_and_not_for_the_announced_length()
    {
        // A msgpack value of 79 MiB, of which nothing comes.
        var stream = new RecordingStream([0xc6, 0x04, 0xf0, 0x00, 0x00, 0x01, 0x02]);
        var reader = new RaftStreamReader(stream);
        await Assert.ThrowsAsync<EndOfStreamException>(() => reader.ReadFrameAsync(1, CancellationToken.None).AsTask());
        Assert.InRange(stream.RoomMax, 1, 128 << 10);
    }

    [Fact]
    public async Task Large_message_arrives_whole_between_small_ones()
    {
        var large = new byte[3_000_005];
        new Random(1).NextBytes(large);
        (large[0], large[1], large[2], large[3], large[4]) = (0xc6, 0x00, 0x2d, 0xc6, 0xc0);
        var reader = new RaftStreamReader(new RecordingStream([0x01, .. large, 0x02, .. large, 0x03]));
        foreach (
            var expected in (byte[][])
                [
                    [0x01],
                    large,
                    [0x02],
                    large,
                    [0x03],
                ]
        )
        {
            var frame = await reader.ReadFrameAsync(1, CancellationToken.None);
            Assert.True(frame.Span.SequenceEqual(expected));
        }
    }

    [Fact]
    public async Task Frames_of_two_values_are_read_across_the_end_of_the_buffer()
    {
        byte[] reply = [0xa1, 0x65, 0x81, 0xa1, 0x6b, 0xcc, 0xff];
        var replies = Enumerable.Repeat(reply, 30_000).ToList();
        var reader = new RaftStreamReader(new RecordingStream([.. replies.SelectMany(static it => it)]));
        foreach (var expected in replies)
        {
            Assert.Equal(expected, (await reader.ReadFrameAsync(2, CancellationToken.None)).ToArray());
        }
    }

    [Fact]
    public async Task Oversized_frame_is_rejected_before_its_content_arrives()
    {
        var reader = new RaftStreamReader(new RecordingStream([0xa0, 0xc6, 0xff, 0xff, 0xff, 0xff]));
        await Assert.ThrowsAsync<WireFormatException>(() => reader.ReadFrameAsync(2, CancellationToken.None).AsTask());
    }

    /// <summary>Remembers the largest buffer that it was given to fill.</summary>
    private sealed class RecordingStream(byte[] bytes) : MemoryStream(bytes)
    {
        public int RoomMax { get; private set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            RoomMax = Math.Max(RoomMax, buffer.Length);
            return base.ReadAsync(buffer, cancellationToken);
        }
    }
}
