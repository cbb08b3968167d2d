using System.Net;
using Praetor.Foundation.Network;
using Xunit;

namespace Praetor.Contracts;

/// <summary>What every transport keeps to, real or in memory. Compiled into the test project of each.</summary>
public abstract class TransportContract
{
    /// <summary>
    /// Runs a test, which makes transports with addresses of their own. They are disposed at its end.
    /// </summary>
    protected abstract Task RunAsync(Func<Func<ITransport>, Task> test);

    [Fact]
    public Task Packet_arrives_whole_with_the_address_of_its_sender() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            var buffer = new byte[100];
            for (var length = 100; length >= 0; length -= 50)
            {
                Assert.True(here.TrySend(Bytes(length), there.LocalAddress));
                var received = await there.ReceiveAsync(buffer, CancellationToken.None);
                Assert.Equal(here.LocalAddress, received.From);
                Assert.Equal(Bytes(length), buffer[..received.Length]);
            }
        });

    [Fact]
    public Task Packet_larger_than_the_receive_buffer_is_truncated() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            var buffer = new byte[10];
            here.TrySend(Bytes(1000), there.LocalAddress);
            Assert.Equal(10, (await there.ReceiveAsync(buffer, CancellationToken.None)).Length);
            Assert.Equal(Bytes(10), buffer);
            here.TrySend([7], there.LocalAddress);
            Assert.Equal(1, (await there.ReceiveAsync(buffer, CancellationToken.None)).Length);
            Assert.Equal(7, buffer[0]);
        });

    [Fact]
    public Task Packet_to_an_unreachable_address_is_dropped() =>
        RunAsync(async bind =>
        {
            var (here, there, gone) = (bind(), bind(), bind());
            await gone.DisposeAsync();
            foreach (var address in Unreachable(gone.LocalAddress))
            {
                here.TrySend([1], address);
            }

            // A packet that was not taken may be told at the next call.
            here.TrySend([2], there.LocalAddress);
            there.TrySend([3], here.LocalAddress);
            var buffer = new byte[10];
            await there.ReceiveAsync(buffer, CancellationToken.None);
            Assert.Equal(2, buffer[0]);
            await here.ReceiveAsync(buffer, CancellationToken.None);
            Assert.Equal(3, buffer[0]);
        });

    [Fact]
    public Task Sending_an_oversized_packet_throws_no_exception() =>
        RunAsync(bind =>
        {
            var (here, there) = (bind(), bind());
            here.TrySend(new byte[70_000], there.LocalAddress);
            return Task.CompletedTask;
        });

    [Fact]
    public Task A_stream_carries_bytes_both_ways_in_order() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            await using var asks = await here.DialAsync(there.LocalAddress, CancellationToken.None);
            await using var responses = await there.AcceptAsync(CancellationToken.None);
            Assert.Equal(there.LocalAddress, asks.RemoteAddress);
            Assert.Equal(here.LocalAddress.Address, responses.RemoteAddress.Address);
            var large = Bytes(1_000_000);
            var writing = asks.WriteAsync(large, CancellationToken.None).AsTask();
            Assert.Equal(large, await ReadAsync(responses, large.Length));
            await writing;
            await responses.WriteAsync(new byte[] { 1, 2 }, CancellationToken.None);
            await responses.WriteAsync(new byte[] { 3 }, CancellationToken.None);
            Assert.Equal([1, 2, 3], await ReadAsync(asks, 3));
        });

    [Fact]
    public Task Reader_gets_all_bytes_of_a_closed_stream_and_then_its_end() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            var asks = await here.DialAsync(there.LocalAddress, CancellationToken.None);
            await using var responses = await there.AcceptAsync(CancellationToken.None);
            await asks.WriteAsync(new byte[] { 1, 2, 3 }, CancellationToken.None);
            await asks.DisposeAsync();
            Assert.Equal([1, 2, 3], await ReadAsync(responses, 3));
            Assert.Equal(0, await responses.ReadAsync(new byte[10], CancellationToken.None));
        });

    [Fact]
    public Task Writing_to_a_stream_that_the_peer_has_closed_fails() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            await using var asks = await here.DialAsync(there.LocalAddress, CancellationToken.None);
            await (await there.AcceptAsync(CancellationToken.None)).DisposeAsync();
            Assert.Equal(0, await asks.ReadAsync(new byte[1], CancellationToken.None));
            var broken = await Assert.ThrowsAsync<TransportException>(async () =>
            {
                // The first only finds out.
                while (true)
                {
                    await asks.WriteAsync(new byte[100], CancellationToken.None);
                }
            });
            Assert.StartsWith($"write tcp {there.LocalAddress}: write: ", broken.Message, StringComparison.Ordinal);
        });

    [Fact]
    public Task Stream_to_an_unreachable_address_fails_with_a_reason() =>
        RunAsync(async bind =>
        {
            var (here, gone) = (bind(), bind());
            await gone.DisposeAsync();
            var rejected = await Assert.ThrowsAsync<TransportException>(() =>
                here.DialAsync(gone.LocalAddress, CancellationToken.None).AsTask()
            );
            Assert.Equal($"dial tcp {gone.LocalAddress}: connect: connection refused", rejected.Message);
            Assert.True(rejected.IsAddressVacant);
            foreach (var address in Unreachable(gone.LocalAddress).Skip(1))
            {
                await Assert.ThrowsAsync<TransportException>(() =>
                    here.DialAsync(address, CancellationToken.None).AsTask()
                );
            }
        });

    [Fact]
    public Task Transport_still_works_after_a_wait_was_cancelled() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            await using var asks = await here.DialAsync(there.LocalAddress, CancellationToken.None);
            await using var responses = await there.AcceptAsync(CancellationToken.None);
            using var cancelled = new CancellationTokenSource();
            var buffer = new byte[1];
            Task[] waits =
            [
                ReceiveAsync(there, cancelled.Token),
                there.AcceptAsync(cancelled.Token).AsTask(),
                responses.ReadAsync(buffer, cancelled.Token).AsTask(),
            ];
            cancelled.Cancel();
            foreach (var wait in waits)
            {
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => wait);
            }

            await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
                here.DialAsync(there.LocalAddress, cancelled.Token).AsTask()
            );
            here.TrySend([1], there.LocalAddress);
            Assert.Equal(1, (await there.ReceiveAsync(new byte[10], CancellationToken.None)).Length);
            await asks.WriteAsync(new byte[] { 2 }, CancellationToken.None);
            Assert.Equal([2], await ReadAsync(responses, 1));
            await using var again = await here.DialAsync(there.LocalAddress, CancellationToken.None);
            await again.WriteAsync(new byte[] { 3 }, CancellationToken.None);
            Assert.Equal([3], await ReadUntilAsync(there, 3));
        });

    [Fact]
    public Task Streams_that_are_closed_before_they_are_accepted_do_not_stop_the_listener() =>
        RunAsync(async bind =>
        {
            var (here, there) = (bind(), bind());
            for (var n = 0; n < 20; n++)
            {
                await (await here.DialAsync(there.LocalAddress, CancellationToken.None)).DisposeAsync();
            }

            await using var last = await here.DialAsync(there.LocalAddress, CancellationToken.None);
            await last.WriteAsync(new byte[] { 9 }, CancellationToken.None);
            Assert.Equal([9], await ReadUntilAsync(there, 9));
        });

    /// <summary>Addresses where no node listens, and where none can, at least for a node at an IPv4 address.</summary>
    private static IEnumerable<IPEndPoint> Unreachable(IPEndPoint gone) =>
        [gone, new IPEndPoint(gone.Address, 0), new IPEndPoint(IPAddress.Parse("2001:db8::1"), 7946)];

    private static byte[] Bytes(int count)
    {
        var bytes = new byte[count];
        new Random(1).NextBytes(bytes);
        return bytes;
    }

    private static async Task<byte[]> ReadAsync(ITransportConnection stream, int count)
    {
        var bytes = new byte[count];
        for (var read = 0; read < count; )
        {
            var arrived = await stream.ReadAsync(bytes.AsMemory(read), CancellationToken.None);
            Assert.NotEqual(0, arrived);
            read += arrived;
        }

        return bytes;
    }

    /// <summary>Takes streams until one begins with a byte.</summary>
    private static async Task<byte[]> ReadUntilAsync(ITransport transport, byte first)
    {
        while (true)
        {
            await using var stream = await transport.AcceptAsync(CancellationToken.None);
            var buffer = new byte[1];
            if (await stream.ReadAsync(buffer, CancellationToken.None) == 1 && buffer[0] == first)
            {
                return buffer;
            }
        }
    }

    /// <summary>Receives beside the caller, since a receive may block its thread.</summary>
    private static async Task ReceiveAsync(ITransport transport, CancellationToken cancellationToken)
    {
        await Task.Yield();
        await transport.ReceiveAsync(new byte[10], cancellationToken);
    }
}
