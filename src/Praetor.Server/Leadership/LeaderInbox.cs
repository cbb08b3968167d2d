using System.Threading.Channels;

namespace Praetor.Server.Leadership;

/// <summary>
/// Notifications from other threads to the leader's loop. No method waits, so that no step is lost when a client disconnects. The
/// loop does not depend on any of it being there: it compares the state with its timers in every round.
/// </summary>
internal sealed class LeaderInbox
{
    private readonly Channel<bool> _wakes = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    // Guards _renewed.
    private readonly Lock _gate = new();

    // Bounded by the number of sessions: only one that exists is renewed.
    private HashSet<string> _renewed = new(StringComparer.Ordinal);

    /// <summary>Has an item when <see cref="Wake"/> was called since the last read; read by the leader's loop only.</summary>
    public ChannelReader<bool> Wakes => _wakes.Reader;

    /// <summary>Begins a round of the leader's loop, for example because members have changed. From any thread.</summary>
    public void Wake() => _wakes.Writer.TryWrite(true);

    /// <summary>A client renewed a session: its time to live starts again with the loop's next round. From any thread.</summary>
    public void SessionRenewed(string id)
    {
        lock (_gate)
        {
            _renewed.Add(id);
        }
    }

    /// <summary>Takes the sessions that were renewed since the last call.</summary>
    public IReadOnlyCollection<string> TakeRenewed()
    {
        lock (_gate)
        {
            if (_renewed.Count == 0)
            {
                return [];
            }

            var taken = _renewed;
            _renewed = new HashSet<string>(StringComparer.Ordinal);
            return taken;
        }
    }
}
