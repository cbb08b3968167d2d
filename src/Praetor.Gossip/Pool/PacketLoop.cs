using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Tunnels;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>Receives packets, decrypts and decodes them, and passes their messages to the pool's loop.</summary>
internal sealed partial class PacketLoop(
    PoolOptions options,
    PoolSeams seams,
    PoolInbox inbox,
    PortTrials trials,
    PoolMetrics metrics,
    ILogger logger
)
{
    // A peer with a wrong key is logged once an interval, not once for each of its packets.
    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(30);

    private readonly PacketCodec _codec = new(options.Layers, seams.Entropy);
    private readonly RateLimitedLog _rejected = new(seams.Time, LogInterval);
    private readonly RateLimitedLog _full = new(seams.Time, LogInterval);

    public async Task RunAsync(CancellationToken stopping)
    {
        var buffer = new byte[GossipLimits.PacketBytesMax];
        while (true)
        {
            var packet = await seams.Transport.ReceiveAsync(buffer, stopping);
            metrics.PacketReceived(packet.Length);
            if (!AllowedSources.Contains(options.AllowedNetworks, packet.From.Address))
            {
                metrics.PacketRejected();
                continue;
            }

            Take(_codec, buffer.AsSpan(0, packet.Length), packet.From);
        }
    }

    /// <summary>
    /// Receives packets from one tunnel until it closes or is idle. It may run concurrently with <see cref="RunAsync"/>
    /// and with other tunnels.
    /// </summary>
    /// <exception cref="IOException">The tunnel broke or carried an invalid frame.</exception>
    public async Task ServeAsync(Stream tunnel, IPEndPoint from, CancellationToken stopping)
    {
        var codec = new PacketCodec(options.Layers, seams.Entropy);
        using var idle = new ResettableTimeout(PacketFrames.IdleMax, seams.Time, stopping);
        while (await PacketFrames.ReadAsync(tunnel, idle.Token) is { } packet)
        {
            idle.Restart(PacketFrames.IdleMax);
            metrics.PacketReceived(packet.Length);
            Take(codec, packet, from);
        }
    }

    private void Take(PacketCodec codec, ReadOnlySpan<byte> packet, IPEndPoint from)
    {
        try
        {
            var messages = codec.Open(packet);
            metrics.MessagesReceived(messages);
            trials.Observe(messages);
            if (
                !inbox.TryAdd(
                    new PoolInput.Swim(new SwimInput.PacketReceived(GossipAddress.FromEndPoint(from), messages))
                )
            )
            {
                Drop();
            }
        }
        catch (GossipFormatException failure)
        {
            metrics.Rejected(failure.Fault);
            if (_rejected.IsDue(out var before))
            {
                LogPacketRejected(logger, options.Pool, from, failure.Message, before);
            }
        }
    }

    private void Drop()
    {
        metrics.PacketDropped();
        if (_full.IsDue(out var before))
        {
            LogQueueFull(logger, options.Pool, before);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: a packet from {From} was rejected: {Reason} ({Before} similar messages suppressed)"
    )]
    private static partial void LogPacketRejected(
        ILogger logger,
        string pool,
        IPEndPoint from,
        string reason,
        long before
    );

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: handler queue full, dropping packets ({Before} similar messages suppressed). The host is overloaded"
    )]
    private static partial void LogQueueFull(ILogger logger, string pool, long before);
}
