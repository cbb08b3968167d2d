using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;

namespace Praetor.Gossip.Tunnels;

/// <summary>
/// Sends packets through one tunnel per member. The first packet opens the tunnel, and an idle tunnel is closed. If a
/// tunnel breaks, its queued packets are dropped, because the protocol tolerates packet loss.
/// </summary>
internal sealed partial class PacketTunnels(IPoolTunnels tunnels, string pool, TimeProvider time, ILogger logger)
{
    // More than the servers of any federation. A ping can name any sender, so packets for further names are dropped.
    private const int TunnelsMax = 1024;

    // Holds a few seconds of gossip while a tunnel is being opened. Further packets are dropped.
    private const int WaitingMax = 64;

    private readonly ChildTasks _senders = new(logger);
    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromSeconds(30));

    // Guards _queues.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Channel<byte[]>> _queues = new(StringComparer.Ordinal);

    /// <summary>Runs the tunnels until stopping.</summary>
    public Task RunAsync(CancellationToken stopping) => _senders.RunAsync(stopping);

    /// <summary>Queues a packet without waiting. Returns false if the packet was dropped.</summary>
    public bool TrySend(ReadOnlySpan<byte> packet, string node)
    {
        lock (_gate)
        {
            if (!_queues.TryGetValue(node, out var queue))
            {
                if (_queues.Count >= TunnelsMax)
                {
                    return false;
                }

                _queues[node] = queue = Channel.CreateBounded<byte[]>(WaitingMax);
                _senders.Begin(stopping => KeepAsync(node, queue.Reader, stopping));
            }

            return queue.Writer.TryWrite(PacketFrames.Encode(packet));
        }
    }

    /// <summary>
    /// Closes a member's tunnel, so that a later packet opens a new one. A tunnel to a hung gateway does not fail by
    /// itself, because the gateway's kernel still acknowledges the data.
    /// </summary>
    /// <returns>False if the member has no tunnel.</returns>
    public bool TryClose(string node)
    {
        lock (_gate)
        {
            _queues.GetValueOrDefault(node)?.Writer.TryComplete();
            return _queues.ContainsKey(node);
        }
    }

    private async Task KeepAsync(string node, ChannelReader<byte[]> frames, CancellationToken stopping)
    {
        using var idle = new ResettableTimeout(PacketFrames.IdleMax, time, stopping);
        try
        {
            await using var tunnel = await tunnels.DialForPacketsAsync(node, idle.Token);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(idle.Token);

            // The other side sends nothing. The read ends when it closes the tunnel; a write would notice that only
            // after losing a packet.
            Task[] both =
            [
                SendAsync(tunnel, frames, idle, ended.Token),
                tunnel.ReadAsync(new byte[1], ended.Token).AsTask(),
            ];
            await Task.WhenAny(both);
            ended.Cancel();
            await Task.WhenAll(both);
        }
        catch (OperationCanceledException)
        {
            // Idle, closed by the other side, or stopping.
        }
        catch (IOException failure)
        {
            if (_failures.IsDue(out var before))
            {
                LogFailed(logger, pool, node, failure.Message, before);
            }
        }
        finally
        {
            lock (_gate)
            {
                _queues.Remove(node);
            }
        }
    }

    private static async Task SendAsync(
        Stream tunnel,
        ChannelReader<byte[]> frames,
        ResettableTimeout idle,
        CancellationToken ended
    )
    {
        while (await frames.WaitToReadAsync(ended))
        {
            if (frames.TryRead(out var frame))
            {
                await tunnel.WriteAsync(frame, ended);
                idle.Restart(PacketFrames.IdleMax);
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: cannot send packets to {Node}: {Reason} ({Before} similar messages suppressed)"
    )]
    private static partial void LogFailed(ILogger logger, string pool, string node, string reason, long before);
}
