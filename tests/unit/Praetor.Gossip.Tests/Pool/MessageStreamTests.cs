using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Wire;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Gossip.Tests.Pool;

/// <summary>A message is the same in however many pieces it comes, and whatever comes behind it.</summary>
public sealed class MessageStreamTests
{
    private static readonly LayerOptions Plain = new() { IsCompressing = false };

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(7)]
    [InlineData(4096)]
    [InlineData(int.MaxValue)]
    public async Task Message_is_read_from_pieces_of_any_size(int pieceMax)
    {
        foreach (
            var options in new[]
            {
                Plain,
                new LayerOptions(),
                new LayerOptions { Label = [1, 2, 3] },
            }
        )
        {
            var state = new SwimMessage.PushPull(
                IsJoin: true,
                [
                    .. Enumerable
                        .Range(0, 300)
                        .Select(n => new PushPullNode(
                            $"node-{n}",
                            new GossipAddress(IPAddress.Loopback, (ushort)n),
                            1,
                            NodeState.Alive
                        )
                        {
                            Meta = [.. Enumerable.Repeat((byte)n, 200)],
                        }),
                ],
                new byte[50_000]
            );
            var codec = new StreamCodec(options, new SeededEntropy(new Random(1)));
            byte[] bytes = [.. codec.Seal(SwimMessageCodec.Encode(state), isResponse: false), 1, 2, 3];
            var budget = new ByteBudget(128 << 20);
            await using var stream = new Pieces(bytes, pieceMax);
            var read = Assert.IsType<SwimMessage.PushPull>(
                await new MessageStream(codec, budget, IPAddress.Loopback, new AsyncSlots(1)).ReadAsync(
                    stream,
                    isResponse: false,
                    Same,
                    CancellationToken.None
                )
            );
            Assert.Equal(300, read.Nodes.Count);
            Assert.Equal(50_000, read.UserState.Length);
            Assert.Equal(0, budget.Held);
        }
    }

    [Fact]
    public async Task Message_that_is_cut_off_at_any_byte_fails_and_releases_its_budget()
    {
        var codec = new StreamCodec(new LayerOptions(), new SeededEntropy(new Random(1)));
        var bytes = codec.Seal(SwimMessageCodec.Encode(new SwimMessage.Ping(7, "node")), isResponse: false);
        for (var length = 0; length < bytes.Length; length++)
        {
            var budget = new ByteBudget(128 << 20);
            await using var stream = new Pieces(bytes[..length], 3);
            await Assert.ThrowsAsync<TransportException>(() =>
                new MessageStream(codec, budget, IPAddress.Loopback, new AsyncSlots(1))
                    .ReadAsync(stream, isResponse: false, Same, CancellationToken.None)
                    .AsTask()
            );
            Assert.Equal(0, budget.Held);
        }
    }

    [Fact]
    public async Task Frame_that_announces_a_large_size_reserves_no_budget_before_its_bytes_arrive()
    {
        // A frame of 20 MB, of which ten bytes come.
        byte[] bytes = [(byte)MessageKind.Encrypt, 1, 0x30, 0, 0, 1, 2, 3, 4, 5];
        var budget = new ByteBudget(128 << 20);
        await using var stream = new Pieces(bytes, 3, atEnd: () => Assert.Equal(0, budget.Held));
        await Assert.ThrowsAsync<TransportException>(() =>
            new MessageStream(
                new StreamCodec(Plain, new SeededEntropy(new Random(1))),
                budget,
                IPAddress.Loopback,
                new AsyncSlots(1)
            )
                .ReadAsync(stream, isResponse: false, Same, CancellationToken.None)
                .AsTask()
        );
        Assert.Equal(0, budget.Held);
    }

    [Theory]
    [InlineData(60_000, 0, "127.0.0.1", true)]
    [InlineData(100_000, 0, "127.0.0.2", false)]
    [InlineData(100_000, 16 << 20, "127.0.0.1", false)]
    [InlineData(100_000, 16 << 20, "127.0.0.2", true)]
    public async Task Address_that_has_used_up_the_budget_blocks_neither_small_messages_nor_other_addresses(
        int length,
        int budgetBytes,
        string from,
        bool isRead
    )
    {
        var budget = new ByteBudget(budgetBytes);
        using var held = new BudgetClaim(budget, IPAddress.Loopback, bytesFree: 0);
        Assert.True(held.TryResize(budgetBytes));
        var codec = new StreamCodec(Plain, new SeededEntropy(new Random(1)));
        var bytes = codec.Seal(
            SwimMessageCodec.EncodeForStream(new SwimMessage.User(Noise(length))),
            isResponse: false
        );

        var rejection = await Record.ExceptionAsync(() =>
            new MessageStream(codec, budget, IPAddress.Parse(from), new AsyncSlots(1))
                .ReadAsync(new Pieces(bytes, bytes.Length), isResponse: false, Same, CancellationToken.None)
                .AsTask()
        );

        Assert.Equal(isRead ? null : "too many bytes on streams at once", rejection?.Message);
    }

    [Fact]
    public async Task Large_message_waits_for_a_slot_and_a_ping_does_not()
    {
        var slots = new AsyncSlots(1);
        var codec = new StreamCodec(new LayerOptions(), new SeededEntropy(new Random(1)));
        var large = codec.Seal(SwimMessageCodec.EncodeForStream(new SwimMessage.User(Noise(4000))), isResponse: false);
        var small = codec.Seal(SwimMessageCodec.Encode(new SwimMessage.Ping(1, "node")), isResponse: false);
        var held = new TaskCompletionSource<SwimMessage>();
        var first = ReadAsync(large, _ => new ValueTask<SwimMessage>(held.Task));
        var second = ReadAsync(large, Same);
        Assert.IsType<SwimMessage.Ping>(await ReadAsync(small, Same));
        Assert.False(second.IsCompleted);
        held.SetResult(new SwimMessage.User(default));
        await first;
        Assert.IsType<SwimMessage.User>(await second);

        Task<SwimMessage> ReadAsync(byte[] bytes, Func<SwimMessage, ValueTask<SwimMessage>> handle) =>
            new MessageStream(codec, new ByteBudget(128 << 20), IPAddress.Loopback, slots)
                .ReadAsync(new Pieces(bytes, bytes.Length), isResponse: false, handle, CancellationToken.None)
                .AsTask();
    }

    private static byte[] Noise(int length)
    {
        var bytes = new byte[length];
        new Random(1).NextBytes(bytes);
        return bytes;
    }

    private static ValueTask<SwimMessage> Same(SwimMessage message) => ValueTask.FromResult(message);

    /// <summary>A stream that gives no more at once than it is told to.</summary>
    private sealed class Pieces(byte[] bytes, int pieceMax, Action? atEnd = null) : ITransportConnection
    {
        private int _at;

        public IPEndPoint RemoteAddress { get; } = new(IPAddress.Loopback, 1);

        public ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
        {
            var count = Math.Min(Math.Min(pieceMax, buffer.Length), bytes.Length - _at);
            bytes.AsMemory(_at, count).CopyTo(buffer);
            _at += count;
            if (count == 0)
            {
                atEnd?.Invoke();
            }

            return ValueTask.FromResult(count);
        }

        public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken) =>
            throw new NotSupportedException("Only read from.");

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
