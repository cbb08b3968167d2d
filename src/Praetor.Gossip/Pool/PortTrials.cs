using System.Net;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Tests for an operator whether the ports of other members are reachable from the pool's own address. The failure
/// detector hides a blocked port, because it falls back to indirect pings and TCP pings. A test never changes a
/// member's state. Any thread may call this class.
/// </summary>
public sealed class PortTrials
{
    // A lost packet or a short stall must not look like a firewall.
    private const int Pings = 6;
    private static readonly TimeSpan PingInterval = TimeSpan.FromMilliseconds(500);

    private readonly LayerOptions _layers;
    private readonly PoolSeams _seams;

    private readonly Lock _gate = new();
    private readonly Dictionary<uint, TaskCompletionSource> _awaited = [];

    // This sequence counts down while the failure detector's counts up, so their acks cannot be confused.
    private uint _sequence = uint.MaxValue;

    internal PortTrials(LayerOptions layers, PoolSeams seams) => (_layers, _seams) = (layers, seams);

    /// <summary>Whether a TCP connection is accepted within three seconds.</summary>
    public async Task<bool> ConnectsAsync(IPEndPoint address, CancellationToken cancellationToken)
    {
        using var timeout = new ResettableTimeout(Pings * PingInterval, _seams.Time, cancellationToken);
        try
        {
            await using var connection = await _seams.Transport.DialAsync(address, timeout.Token);
            return true;
        }
        catch (Exception failure) when (failure is TransportException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return false;
        }
    }

    /// <summary>Whether the member acknowledges a ping by UDP within three seconds.</summary>
    public async Task<bool> RespondsToPingAsync(string name, IPEndPoint address, CancellationToken cancellationToken)
    {
        var acknowledged = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        uint sequence;
        lock (_gate)
        {
            _awaited.Add(sequence = _sequence--, acknowledged);
        }

        try
        {
            var ping = SwimMessageCodec.Encode(new SwimMessage.Ping(sequence, name));
            var packet = new PacketCodec(_layers, _seams.Entropy).Seal([ping], withChecksum: false);
            for (var sent = 0; sent < Pings && !acknowledged.Task.IsCompleted; sent++)
            {
                cancellationToken.ThrowIfCancellationRequested();
                _seams.Transport.TrySend(packet, address);
                var pause = Task.Delay(PingInterval, _seams.Time, cancellationToken);
                await Task.WhenAny(InContextAsync(acknowledged.Task), InContextAsync(pause));
            }

            return acknowledged.Task.IsCompleted;
        }
        finally
        {
            lock (_gate)
            {
                _awaited.Remove(sequence);
            }
        }
    }

    /// <summary>
    /// Given the task itself, <c>Task.WhenAny</c> would continue on the thread pool, which the simulator does not
    /// control.
    /// </summary>
    private static async Task InContextAsync(Task task) => await task;

    /// <summary>Looks for the acks of trials among the messages of a packet.</summary>
    internal void Observe(IReadOnlyList<SwimMessage> messages)
    {
        foreach (var ack in messages.OfType<SwimMessage.Ack>())
        {
            lock (_gate)
            {
                _awaited.GetValueOrDefault(ack.Sequence)?.TrySetResult();
            }
        }
    }
}
