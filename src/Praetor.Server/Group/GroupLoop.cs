using System.Collections.Immutable;
using System.Threading.Channels;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Server.Autopilot;
using Praetor.Server.Leadership;

namespace Praetor.Server.Group;

/// <summary>
/// The leader's task that changes the Raft group. It has a loop of its own, because it asks other servers. It sleeps
/// until one of its duties is due, or until <see cref="Wake"/>.
/// </summary>
internal sealed class GroupLoop(
    GossipPool lan,
    GroupReconciler reconciler,
    AutopilotDuty autopilot,
    ServerSettings settings,
    TimeProvider time
)
{
    // How late the loop notices a change that nothing woke it for.
    private static readonly TimeSpan RoundMax = TimeSpan.FromSeconds(2);

    // Between two rounds while a duty cannot be done yet.
    private static readonly TimeSpan RoundMin = TimeSpan.FromMilliseconds(250);

    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    private ImmutableArray<SerfMember> _members = [];
    private IReadOnlyList<GroupMember> _servers = [];

    public void AddTo(LeaderTasks tasks) => tasks.Add("raft group", RunAsync);

    /// <summary>Members changed. From any thread; does not wait.</summary>
    public void Wake() => _wake.Writer.TryWrite(true);

    private async Task RunAsync(CancellationToken term)
    {
        var started = time.GetTimestamp();
        using var timer = time.CreateTimer(
            static state => ((GroupLoop)state!).Wake(), // Handed over below.
            this,
            TimeSpan.Zero,
            Timeout.InfiniteTimeSpan
        );
        try
        {
            while (await _wake.Reader.WaitToReadAsync(term))
            {
                // Before looking at the members: a change from here on wakes the loop again.
                _wake.Reader.TryRead(out _);
                timer.Change(await RoundAsync(started, term), Timeout.InfiniteTimeSpan);
            }
        }
        finally
        {
            reconciler.Reset();
            autopilot.Reset();
        }
    }

    /// <summary>Does what is due, and returns how long there is nothing to do.</summary>
    private async ValueTask<TimeSpan> RoundAsync(long started, CancellationToken term)
    {
        var now = time.GetElapsedTime(started);
        await reconciler.RoundAsync(Servers(), now, term);
        await autopilot.RoundAsync(Servers(), now, term);
        var due = reconciler.NextDue < autopilot.NextDue ? reconciler.NextDue : autopilot.NextDue;
        var wait = due - time.GetElapsedTime(started);
        return wait < RoundMin ? RoundMin
            : wait > RoundMax ? RoundMax
            : wait;
    }

    private IReadOnlyList<GroupMember> Servers()
    {
        var members = lan.View.Members;
        if (members != _members)
        {
            (_members, _servers) = (members, GroupMember.Of(members, settings.Datacenter));
        }

        return _servers;
    }
}
