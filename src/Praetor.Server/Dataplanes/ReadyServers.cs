using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Network;
using Praetor.Links;
using Praetor.Server.Probing;
using Praetor.Server.Requests;

namespace Praetor.Server.Dataplanes;

/// <summary>
/// Lists the Raft peers that are alive in gossip, except those that await promotion to voter or fail their probes.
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
    private int _callers;
    private ITimer? _timer;
    private List<ReadyServer> _servers = [];
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Waits until the list of servers differs from the caller's list, and returns the new list.</summary>
    /// <param name="known">The caller's current list, or null at first.</param>
    public async ValueTask<IReadOnlyList<ReadyServer>> NextAsync(
        IReadOnlyList<ReadyServer>? known,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var (servers, changed) = Enter();
            try
            {
                if (known is null || !servers.SequenceEqual(known))
                {
                    return servers;
                }

                await changed.WaitAsync(cancellationToken);
            }
            finally
            {
                Leave();
            }
        }
    }

    private (IReadOnlyList<ReadyServer> Servers, Task Changed) Enter()
    {
        lock (_gate)
        {
            if (_callers++ == 0)
            {
                _servers = Present();
                _timer = time.CreateTimer(_ => Compare(), null, Interval, Interval);
            }

            return (_servers, _changed.Task);
        }
    }

    private void Leave()
    {
        lock (_gate)
        {
            if (--_callers == 0)
            {
                _timer?.Dispose();
            }
        }
    }

    private void Compare()
    {
        lock (_gate)
        {
            if (_callers > 0 && Present() is var present && !present.SequenceEqual(_servers))
            {
                _servers = present;
                _changed.SetResult();
                _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
            }
        }
    }

    private List<ReadyServer> Present()
    {
        var wan = directory.GetServers(settings.Datacenter);
        var ready = new List<ReadyServer>();
        foreach (
            var server in raft.View.Configuration.Servers.OrderBy(static it => it.Id.Value, StringComparer.Ordinal)
        )
        {
            // Use the address in the Raft configuration, because any agent can claim an ID in gossip.
            if (
                directory.Find(server) is { IsAlive: true, Server: var member }
                && member.Address.Address == server.Address
                && (server.Suffrage == Suffrage.Voter || member.IsReadReplica)
                && !probe.IsAvoided(member)
            )
            {
                var remote = wan.FirstOrDefault(it => it.IsAlive && it.Server.Id == member.Id)?.Server ?? member;
                ready.Add(
                    new ReadyServer
                    {
                        Id = member.Id,
                        Address = HostOf(server.Address),
                        WanAddress = HostOf(remote.Address.Address),
                        Version = member.Version?.ToString() ?? "",
                    }
                );
            }
        }

        return ready;
    }

    // Parsing cannot fail, because a member's address is formatted from an IP endpoint.
    private static string HostOf(string address) => IPText.ParseEndPoint(address).Address.ToString();
}
