using System.Buffers.Binary;
using System.Net;
using Praetor.Foundation.Network;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Network;
using Praetor.TestKit.Pools;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Gossip.Tests.Pool;

/// <summary>
/// What peers may do to a member over packets and streams, and that it costs them and not the member.
/// </summary>
public sealed class PoolPeersTests
{
    private readonly PoolWorld _world = new();

    [Fact]
    public void Garbage_is_counted_and_logged_once_and_its_sender_gets_the_reason() =>
        _world.Run(async world =>
        {
            var member = world.Start(1);
            var outsider = Outsider(world);
            for (var n = 0; n < 100; n++)
            {
                outsider.TrySend([99, 1, 2, 3], member.Address);
            }

            for (var n = 0; n < 10; n++)
            {
                await using var stream = await outsider.DialAsync(member.Address, CancellationToken.None);
                await stream.WriteAsync(new byte[] { 77 }, CancellationToken.None);
                var response = await ReadAllAsync(stream);
                var error = Assert.IsType<SwimMessage.Error>(NewCodec().Open(response, isResponse: true));
                Assert.Equal("a stream that begins with 77", error.Text);
            }

            Assert.Equal(110, member.Measurements["praetor.gossip.rejected"]);
            Assert.Equal(
                2,
                member.Logs.Lines.Count(static line => line.Text.Contains("rejected", StringComparison.Ordinal))
            );
        });

    [Fact]
    public void Rejected_stream_is_counted_even_if_its_sender_closes_without_reading() =>
        _world.Run(async world =>
        {
            var member = world.Start(1);
            var stream = await Outsider(world).DialAsync(member.Address, CancellationToken.None);
            await stream.WriteAsync(new byte[] { 77 }, CancellationToken.None);
            await stream.DisposeAsync();
            await world.PassAsync(TimeSpan.FromSeconds(1));
            Assert.Equal(1, member.Measurements["praetor.gossip.rejected"]);
        });

    [Theory]
    [InlineData(uint.MaxValue)]
    [InlineData(20 * 1024 * 1024 + 1)]
    public void Frame_that_announces_more_than_the_maximum_size_is_rejected_at_once(uint length) =>
        _world.Run(async world =>
        {
            var member = world.Start(1);
            await using var stream = await Outsider(world).DialAsync(member.Address, CancellationToken.None);
            await stream.WriteAsync(BuildFrame(length), CancellationToken.None);
            Assert.NotEmpty(await ReadAllAsync(stream));
            Assert.InRange(world.World.Now, TimeSpan.Zero, TimeSpan.FromMilliseconds(100));
        });

    [Fact]
    public void Stream_that_sends_too_slowly_is_closed_at_its_timeout() =>
        _world.Run(async world =>
        {
            var member = world.Start(1);
            await using var stream = await Outsider(world).DialAsync(member.Address, CancellationToken.None);
            await stream.WriteAsync(BuildFrame(1000), CancellationToken.None);
            var closed = ReadAllAsync(stream);
            while (!closed.IsCompleted)
            {
                try
                {
                    await stream.WriteAsync(new byte[] { 1 }, CancellationToken.None);
                }
                catch (TransportException)
                {
                    // Closed.
                }

                await world.PassAsync(TimeSpan.FromMilliseconds(100));
            }

            // The local profile's time for a stream.
            Assert.InRange(world.World.Now, TimeSpan.FromSeconds(0.9), TimeSpan.FromSeconds(1.2));
        });

    [Fact]
    public void Streams_beyond_the_share_of_an_address_are_closed_and_block_no_other_address() =>
        _world.Run(async world =>
        {
            var member = world.Start(1);
            var outsider = Outsider(world);
            var streams = new List<ITransportConnection>();
            for (var n = 0; n < 130; n++)
            {
                streams.Add(await outsider.DialAsync(member.Address, CancellationToken.None));
            }

            Assert.Empty(await ReadAllAsync(streams[^1]));
            Assert.Equal(2, member.Measurements["praetor.gossip.stream.rejected"]);
            Assert.Single(
                member.Logs.Lines,
                static it => it.Text.Contains("too many open streams", StringComparison.Ordinal)
            );
            await world.Start(2).JoinAsync(member);

            foreach (var stream in streams)
            {
                await stream.DisposeAsync();
            }

            // Those that end make room.
            await using var again = await outsider.DialAsync(member.Address, CancellationToken.None);
            await again.WriteAsync(new byte[] { 77 }, CancellationToken.None);
            Assert.NotEmpty(await ReadAllAsync(again));
        });

    [Fact]
    public void Streams_together_hold_no_more_than_their_budget() =>
        _world.Run(async world =>
        {
            var member = world.Start(
                1,
                static options => options with { Member = options.Member with { Profile = SwimProfile.Lan } }
            );
            var outsider = Outsider(world);
            var streams = new List<ITransportConnection>();
            for (var n = 0; n < 12; n++)
            {
                var stream = await outsider.DialAsync(member.Address, CancellationToken.None);
                await stream.WriteAsync(BuildFrame(19 * 1024 * 1024), CancellationToken.None);
                await stream.WriteAsync(new byte[16 * 1024 * 1024], CancellationToken.None);
                streams.Add(stream);
            }

            await world.PassAsync(TimeSpan.FromSeconds(1));
            Assert.InRange(member.Measurements["praetor.gossip.rejected"], 1, 11);
            foreach (var stream in streams)
            {
                await stream.DisposeAsync();
            }

            // What was held is given back.
            await world.Start(2).JoinAsync(member);
        });

    [Fact]
    public void Member_from_a_network_that_is_not_allowed_is_ignored() =>
        _world.Run(async world =>
        {
            var member = world.Start(1, Allowing("10.0.0.0/30"));
            var near = world.Start(2, Allowing("10.0.0.0/30"));
            var far = world.Start(9);
            await near.JoinAsync(member);
            await Assert.ThrowsAsync<InvalidOperationException>(() => far.JoinAsync(member));
            Assert.Equal(1, member.Measurements["praetor.gossip.stream.rejected"]);

            // Nor is it believed that it is there, whichever member says so.
            await far.StopAsync();
            var open = world.Start(3);
            await open.JoinAsync(member);
            var farAgain = world.Start(10);
            await farAgain.JoinAsync(open);
            await world.PassAsync(TimeSpan.FromSeconds(40));
            Assert.Equal(3, member.Alive);
            Assert.Null(member.FindStatus(farAgain));
            Assert.True(member.Measurements["praetor.gossip.packet.rejected"] > 0);
        });

    [Fact]
    public void Packets_are_dropped_counted_and_logged_once_when_the_inbox_is_full()
    {
        // The loop that would empty it does not run.
        var world = new SimWorld(seed: 1);
        var network = new MemoryNetwork(world, world.Random);
        world.Run(
            async () =>
            {
                var transport = network.Bind(new IPEndPoint(IPAddress.Loopback, 7946));
                var outsider = network.Bind(new IPEndPoint(IPAddress.Loopback, 0));
                var logs = new LogRecorder();
                using var measurements = new Measurements();
                using var metrics = new PoolMetrics("lan", measurements, TimeProvider.System);
                using var stopping = new CancellationTokenSource();
                var entropy = new SeededEntropy(new Random(1));
                var options = new PoolOptions
                {
                    Pool = "lan",
                    Member = new SerfOptions
                    {
                        Name = "a",
                        Address = GossipAddress.FromEndPoint(transport.LocalAddress),
                    },
                };
                var seams = new PoolSeams
                {
                    Transport = transport,
                    Names = new ScriptedNames(),
                    Time = world,
                    Threads = new SimLoops(world),
                    Random = world.Random,
                    Entropy = entropy,
                    Loggers = logs,
                };
                var loop = new PacketLoop(
                    options,
                    seams,
                    new PoolInbox(),
                    new PortTrials(options.Layers, seams),
                    metrics,
                    logs.CreateLogger("pool")
                ).RunAsync(stopping.Token);
                var ping = new PacketCodec(new LayerOptions(), entropy).Seal(
                    [SwimMessageCodec.Encode(new SwimMessage.Ping(1, "x"))],
                    withChecksum: false
                );
                for (var n = 0; n < 1100; n++)
                {
                    outsider.TrySend(ping, transport.LocalAddress);
                    await Task.Delay(TimeSpan.FromMilliseconds(2), world);
                }

                Assert.Equal(1100 - 1024, measurements["praetor.gossip.packet.dropped"]);
                Assert.Single(
                    logs.Lines,
                    static line => line.Text.Contains("handler queue full", StringComparison.Ordinal)
                );
                stopping.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    private static Func<PoolOptions, PoolOptions> Allowing(string network) =>
        options => options with { AllowedNetworks = [IPNetwork.Parse(network)] };

    private static MemoryTransport Outsider(PoolWorld world) =>
        world.Network.Bind(new IPEndPoint(new IPAddress([10, 0, 0, 200]), 7946));

    private static StreamCodec NewCodec() => new(new LayerOptions(), new SeededEntropy(new Random(1)));

    private static byte[] BuildFrame(uint length)
    {
        var frame = new byte[5];
        frame[0] = (byte)MessageKind.Encrypt;
        BinaryPrimitives.WriteUInt32BigEndian(frame.AsSpan(1), length);
        return frame;
    }

    private static async Task<byte[]> ReadAllAsync(ITransportConnection stream)
    {
        var bytes = new List<byte>();
        var buffer = new byte[4096];
        while (await stream.ReadAsync(buffer, CancellationToken.None) is var read and > 0)
        {
            bytes.AddRange(buffer.AsSpan(0, read));
        }

        return [.. bytes];
    }
}
