using System.Globalization;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit;
using Praetor.TestKit.Histories;

namespace Praetor.EndToEnd.Faults;

/// <summary>
/// Goal: whatever happens to processes, disks and network, clients cannot tell three servers from one correct machine,
/// and all servers end with the same state. Method: concurrent clients record what they see while one fault follows the
/// other; the history must be linearizable. Each fault lasts until clients have gone on writing, so that a slow host
/// makes the test longer and not different.
/// </summary>
public sealed class FaultTests
{
    private const int Clients = 8;

    /// <summary>How many operations get a response during and after a fault. Half of them are writes.</summary>
    private const int ResponsesMin = 100;

    /// <summary>After this time no further fault begins, but a full run has each kind once at least.</summary>
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(Setting("PRAETOR_FAULT_SECONDS", 10));

    // Without PRAETOR_SEED, the first round has this order. The short version does the first few.
    private static readonly (string Name, Func<FaultyCluster, ClientLoad, Task> RunAsync)[] Faults =
    [
        ("the leader is stopped for a while", (cluster, load) => StopAsync(cluster, load, isLeader: true)),
        ("the leader is isolated", (cluster, load) => IsolateLeaderAsync(cluster, load, sends: false, receives: false)),
        ("all are killed with writes that are not on disk yet", KillAllAsync),
        ("the leader is killed", (cluster, load) => KillAsync(cluster, load, isLeader: true)),
        (
            "the leader only receives",
            (cluster, load) => IsolateLeaderAsync(cluster, load, sends: false, receives: true)
        ),
        ("the leader only sends", (cluster, load) => IsolateLeaderAsync(cluster, load, sends: true, receives: false)),
        ("the leader's disk is slow", SlowDiskAsync),
        ("the leader's disk is full", FullDiskAsync),
        ("a follower is stopped for a while", (cluster, load) => StopAsync(cluster, load, isLeader: false)),
        ("a follower is killed", (cluster, load) => KillAsync(cluster, load, isLeader: false)),
    ];

    [Fact]
    public async Task Operations_stay_linearizable_while_servers_disks_and_network_fail()
    {
        var seed = TestSeeds.Shift(1);
        await using var cluster = await FaultyCluster.CreateAsync();
        await cluster.StartAsync();
        var load = new ClientLoad(
            [.. cluster.Servers.Select(static server => new HttpKvServer(server))],
            Clients,
            seed
        );
        using var report = new FaultReport(cluster, load.History);
        using var stopping = new CancellationTokenSource();
        var clients = load.RunAsync(stopping.Token);
        var began = TimeProvider.System.GetTimestamp();
        var faultsMin = Repository.IsFull ? Faults.Length : 0;
        foreach (var (done, (name, runAsync)) in InOrder(new Random(seed)).Index())
        {
            if (done >= faultsMin && TimeProvider.System.GetElapsedTime(began) > Duration)
            {
                break;
            }

            report.Add(name);
            await runAsync(cluster, load);
            await GoesOnAsync(load, $"after {name}");
        }

        stopping.Cancel();
        await clients;
        await load.ReadAllAsync();
        Assert.Empty(LinearizabilityChecker.Check(load.History.Operations));
        await Eventually.HoldsAsync(
            "all servers have the same state at the same index",
            () => Task.WhenAll(Enumerable.Range(0, FaultyCluster.Count).Select(cluster.StateAsync)),
            static states =>
            {
                var isSameIndex = states.Select(static state => state.Index).Distinct().Count() == 1;
                Assert.True(
                    !isSameIndex || states.Distinct().Count() == 1,
                    $"The servers have different states at the same index: {string.Join(", ", states)}"
                );
                return isSameIndex;
            }
        );
    }

    private static int Setting(string name, int otherwise) =>
        Environment.GetEnvironmentVariable(name) is { } value
            ? int.Parse(value, CultureInfo.InvariantCulture)
            : otherwise;

    private static IEnumerable<(string Name, Func<FaultyCluster, ClientLoad, Task> RunAsync)> InOrder(Random random)
    {
        // A run rarely gets beyond the first round, so a new seed must change that round too.
        var faults = Faults.ToArray();
        if (TestSeeds.IsShifted)
        {
            random.Shuffle(faults);
        }

        while (true)
        {
            foreach (var fault in faults)
            {
                yield return fault;
            }

            random.Shuffle(faults);
        }
    }

    /// <summary>
    /// Waits until clients have received responses, which takes a majority for each of their operations.
    /// </summary>
    private static async Task GoesOnAsync(ClientLoad load, string when)
    {
        var before = load.History.Responses;
        // In steps, each with its own deadline: the test demands progress, and no speed.
        for (var wanted = ResponsesMin / 10; wanted <= ResponsesMin; wanted += ResponsesMin / 10)
        {
            await Eventually.HoldsAsync(
                $"clients get responses {when}",
                () => Task.FromResult(load.History.Responses - before),
                responses => responses >= wanted
            );
        }
    }

    private static async Task<int> ChooseAsync(FaultyCluster cluster, bool isLeader)
    {
        var leader = await cluster.LeaderAsync();
        return isLeader ? leader : (leader + 1) % FaultyCluster.Count;
    }

    private static async Task KillAsync(FaultyCluster cluster, ClientLoad load, bool isLeader)
    {
        var server = await ChooseAsync(cluster, isLeader);
        await cluster.Servers[server].KillAsync();
        await GoesOnAsync(load, "while a server is away");
        await cluster.StartAsync([server]);
    }

    /// <summary>
    /// A killed process leaves to the kernel what it has written, so the writes are held back: what a server
    /// acknowledges without waiting for its disk is lost. The followers come back first, and must have everything that
    /// the leader acknowledged.
    /// </summary>
    private static async Task KillAllAsync(FaultyCluster cluster, ClientLoad load)
    {
        var leader = await cluster.LeaderAsync();
        var followers = Enumerable.Range(0, FaultyCluster.Count).Where(server => server != leader).ToList();
        var slow = await Task.WhenAll(
            followers.Select(server => cluster.InjectAsync(server, "pwrite64,pwritev", "delay_enter=300000"))
        );
        await GoesOnAsync(load, "while the followers' disks are slow");
        await cluster.KillAllAsync();
        await Task.WhenAll(slow.Select(static strace => strace.DisposeAsync().AsTask()));
        await cluster.StartAsync(followers);
        await GoesOnAsync(load, "without the last leader");
        await cluster.StartAsync([leader]);
    }

    private static async Task StopAsync(FaultyCluster cluster, ClientLoad load, bool isLeader)
    {
        var process = cluster.Servers[await ChooseAsync(cluster, isLeader)].Process;
        await process.SignalAsync("STOP");
        await GoesOnAsync(load, "while a server is stopped");
        await process.SignalAsync("CONT");
    }

    private static async Task IsolateLeaderAsync(FaultyCluster cluster, ClientLoad load, bool sends, bool receives)
    {
        var leader = await cluster.LeaderAsync();
        await cluster.IsolateAsync(leader, sends, receives);
        await GoesOnAsync(load, "while a server is isolated");
        await cluster.HealAsync(leader, sends, receives);
    }

    private static async Task SlowDiskAsync(FaultyCluster cluster, ClientLoad load)
    {
        await using var slow = await cluster.InjectAsync(
            await cluster.LeaderAsync(),
            "fdatasync,fsync",
            "delay_exit=100000"
        );
        await GoesOnAsync(load, "while the leader's disk is slow");
    }

    /// <summary>
    /// A leader whose disk is full hands over to a server that can write, and goes on when there is space again.
    /// </summary>
    private static async Task FullDiskAsync(FaultyCluster cluster, ClientLoad load)
    {
        var leader = await cluster.LeaderAsync();
        await using var full = await cluster.InjectAsync(leader, "pwrite64,pwritev,fallocate", "error=ENOSPC");
        await cluster.LosesLeadershipAsync(leader);
        await GoesOnAsync(load, "without the server whose disk is full");
    }
}
