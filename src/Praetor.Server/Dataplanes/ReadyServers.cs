using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Model.Membership;
using Praetor.Server.Probing;
using Praetor.Server.Requests;
using Praetor.ServerCalls;

namespace Praetor.Server.Dataplanes;

/// <summary>
/// Lists the Raft peers that are alive in gossip, except those that await promotion to voter or fail their probes.
/// If all of them fail their probes, the list keeps them all.
/// The list has several sources, so one shared timer polls it while any caller is waiting. Thread-safe.
/// </summary>
internal sealed class ReadyServers(
    RaftNode raft,
    ServerDirectory directory,
    SelfProbe probe,
    ServerSettings settings,
    TimeProvider time
)
{
    // One second is enough, because gossip takes longer to detect a failure. Consul polls every two seconds.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly LinkedList<TaskCompletionSource<bool>> _callers = [];
    private ITimer? _timer;
    private List<ReadyServer> _servers = [];

    /// <summary>Waits until the list of servers differs from the caller's list, and returns the new list.</summary>
    /// <param name="known">The caller's current list, or null at first.</param>
    public async ValueTask<IReadOnlyList<ReadyServer>> NextAsync(
        IReadOnlyList<ReadyServer>? known,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var changed = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
            var (servers, caller) = Enter(changed);
            try
            {
                if (known is null || !servers.SequenceEqual(known))
                {
                    return servers;
                }

                await CancellableWait.WaitAsync(changed, cancellationToken);
            }
            finally
            {
                Leave(caller);
            }
        }
    }

    private (List<ReadyServer> Servers, LinkedListNode<TaskCompletionSource<bool>> Caller) Enter(
        TaskCompletionSource<bool> changed
    )
    {
        lock (_gate)
        {
            if (_callers.Count == 0)
            {
                _servers = Present();
                _timer = time.CreateTimer(_ => Compare(), null, Interval, Interval);
            }

            return (_servers, _callers.AddLast(changed));
        }
    }

    private void Leave(LinkedListNode<TaskCompletionSource<bool>> caller)
    {
        lock (_gate)
        {
            _callers.Remove(caller);
            if (_callers.Count == 0)
            {
                _timer?.Dispose();
            }
        }
    }

    private void Compare()
    {
        lock (_gate)
        {
            if (_callers.Count > 0 && Present() is var present && !present.SequenceEqual(_servers))
            {
                _servers = present;
                foreach (var changed in _callers)
                {
                    changed.TrySetResult(true);
                }
            }
        }
    }

    private List<ReadyServer> Present()
    {
        var alive = ListAliveServers().ToList();
        var passing = alive.FindAll(it => !probe.IsAvoided(it));
        var wan = directory.GetServers(settings.Datacenter);
        return
        [
            .. from member in passing.Count > 0 ? passing : alive
            let remote = wan.FirstOrDefault(it => it.IsAlive && it.Server.Id == member.Id)?.Server ?? member
            select new ReadyServer
            {
                Id = member.Id,
                Address = ParseHost(member.Address.Address),
                WanAddress = ParseHost(remote.Address.Address),
                Version = member.Version?.ToString() ?? "",
            },
        ];
    }

    private IEnumerable<ServerMember> ListAliveServers()
    {
        foreach (
            var server in raft.View.Configuration.Servers.OrderBy(static it => it.Id.Value, StringComparer.Ordinal)
        )
        {
            // Require the address in the Raft configuration, because any agent can claim an ID in gossip.
            if (
                directory.Find(server) is { IsAlive: true, Server: var member }
                && member.Address.Address == server.Address
                && (server.Suffrage == Suffrage.Voter || member.IsReadReplica)
            )
            {
                yield return member;
            }
        }
    }

    // Parsing cannot fail, because a member's address is formatted from an IP endpoint.
    private static string ParseHost(string address) => IPText.ParseEndPoint(address).Address.ToString();
}
