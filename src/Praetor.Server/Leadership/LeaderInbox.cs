using System.Threading.Channels;

namespace Praetor.Server.Leadership;

/// <summary>
/// Wakes the leader's loop from other threads, without waiting. The loop does not depend on a wake-up: it compares the state with
/// its timers in every round.
/// </summary>
internal sealed class LeaderInbox
{
    private readonly Channel<bool> _wakes = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    /// <summary>Has an item when <see cref="Wake"/> was called since the last read; read by the leader's loop only.</summary>
    public ChannelReader<bool> Wakes => _wakes.Reader;

    /// <summary>Begins a round of the leader's loop, for example because members have changed. From any thread.</summary>
    public void Wake() => _wakes.Writer.TryWrite(true);
}
