using System.Collections.Immutable;
using System.Threading.Channels;
using Praetor.Consensus.Identity;
using Praetor.Foundation.Ids;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Server.Autopilot;
using Praetor.Server.Leadership;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// The leader task that changes the Raft configuration. It has its own loop because it calls other servers. It sleeps
/// until the reconciler or autopilot is due, or until <see cref="Wake"/> is called.
/// </summary>
internal sealed class RaftPeersLoop(
    GossipPool lan,
    RaftIdentity identity,
    RaftPeersReconciler reconciler,
    AutopilotDuty autopilot,
    ServerSettings settings,
    TimeProvider time
)
{
    // The longest sleep, which limits how late the loop notices a change without a wake-up.
    private static readonly TimeSpan RoundMax = TimeSpan.FromSeconds(2);

    // The shortest sleep, for work that is due but cannot be done yet.
    private static readonly TimeSpan RoundMin = TimeSpan.FromMilliseconds(250);

    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    private ImmutableArray<SerfMember> _members = [];
    private IReadOnlyList<GossipServer> _servers = [];

    public void AddTo(LeaderTasks tasks) => tasks.Add("raft peers", RunAsync);

    /// <summary>Signals a membership change. Thread-safe and non-blocking.</summary>
    public void Wake() => _wake.Writer.TryWrite(true);

    private async Task RunAsync(CancellationToken term)
    {
        var started = time.GetTimestamp();
        using var timer = time.CreateTimer(
            static state => ((RaftPeersLoop)state!).Wake(), // The state is the next argument, this.
            this,
            TimeSpan.Zero,
            Timeout.InfiniteTimeSpan
        );
        try
        {
            while (await _wake.Reader.WaitToReadAsync(term))
            {
                // Clear the signal before reading the members, so that a later change wakes the loop again.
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

    /// <summary>Runs the work that is due, and returns the delay until the next round.</summary>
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

    private IReadOnlyList<GossipServer> Servers()
    {
        var members = lan.View.Members;
        if (members != _members)
        {
            (_members, _servers) = (members, GossipServer.From(members, settings.Datacenter));
        }

        // A server of another cluster counts as having left. It is never added, and it is removed if it is a peer.
        return
        [
            .. _servers.Select(it =>
                RaftClusterId.AreDifferent(it.Server.RaftClusterId, identity.Id)
                    ? it with
                    {
                        Status = MemberStatus.Left,
                    }
                    : it
            ),
        ];
    }
}
