using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Loops;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.ServerCalls.Probing;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.ServerCalls.Tests.Probing;

/// <summary>Which of three servers an agent probes and avoids, in simulated time.</summary>
public sealed class ServerProbesTests
{
    private static readonly ServerMember[] Servers = [Create("a"), Create("b"), Create("c")];
    private static readonly ServerAddress A = Servers[0].Address;

    private readonly SimWorld _world = new(1);
    private readonly Dictionary<string, ServerFault> _faults = [];
    private readonly List<string> _probed = [];
    private readonly ServerProbes _probes;

    public ServerProbesTests() =>
        _probes = new(static _ => Servers, ProbeAsync, new Jitter(new Random(1)), _world, NullLogger.Instance);

    [Fact]
    public void Agent_probes_only_the_server_that_it_uses_and_only_while_it_does() =>
        Run(async () =>
        {
            await WaitAtAsync(A, seconds: 60);
            Assert.InRange(_probed.Count, 6, 10);
            Assert.All(_probed, static it => Assert.Equal("a", it));

            await PassAsync(seconds: 10);
            _probed.Clear();
            await PassAsync(seconds: 600);
            Assert.Empty(_probed);
        });

    [Theory]
    [InlineData(ServerFault.NoResponse)]
    [InlineData(ServerFault.NoLeader)]
    [InlineData(ServerFault.LeaderUnreachable)]
    [InlineData(ServerFault.Behind)]
    public void Reads_leave_a_failing_server_but_writes_stay(ServerFault fault) =>
        Run(async () =>
        {
            await WaitAtAsync(A, seconds: 1);
            _faults["a"] = fault;
            await WaitAtAsync(A, seconds: 13);

            Assert.NotNull(_probes.CreateWatch(A, KvMethods.Get, new KeyRequest())());
            Assert.Null(_probes.CreateWatch(A, KvMethods.Apply, new KvsRequest())());
            Assert.True(_probes.Rank(A) > _probes.Rank(Servers[1].Address));
        });

    [Fact]
    public void One_failed_probe_moves_no_waiting_work() =>
        Run(async () =>
        {
            _faults["a"] = ServerFault.NoResponse;
            await WaitAtAsync(A, seconds: 1);
            _faults.Clear();
            await WaitAtAsync(A, seconds: 5);

            Assert.False(_probes.ShouldLeave(A));
            Assert.Equal(0, _probes.Rank(A));
        });

    /// <summary>Bug: a watch missed changes for 48 s, because no failure counted while most servers failed.</summary>
    [Fact]
    public void Reads_move_to_the_only_server_that_the_agent_reaches() =>
        Run(async () =>
        {
            await WaitAtAsync(A, seconds: 1);
            _faults["a"] = _faults["b"] = ServerFault.NoResponse;
            await WaitAtAsync(A, seconds: 10);

            Assert.Equal([true, true, false], Servers.Select(it => _probes.ShouldLeave(it.Address)));
            Assert.False(_probes.HasBetterPeer(A), "The proxies of other nodes may still reach the server.");
        });

    /// <summary>Both followers report this fault if the leader is overloaded.</summary>
    [Fact]
    public void Nothing_moves_to_the_only_server_that_passes() =>
        Run(async () =>
        {
            _faults["a"] = _faults["b"] = ServerFault.LeaderUnreachable;
            await WaitAtAsync(A, seconds: 60);

            Assert.All(
                Servers,
                it => Assert.Equal((false, 0), (_probes.ShouldLeave(it.Address), _probes.Rank(it.Address)))
            );
        });

    [Fact]
    public void Avoided_server_is_the_last_resort_when_no_server_passes() =>
        Run(async () =>
        {
            _faults["a"] = ServerFault.NoLeader;
            await WaitAtAsync(A, seconds: 20);
            _faults["b"] = _faults["c"] = ServerFault.NoResponse;
            await PassAsync(seconds: 30);
            Assert.Equal((false, 0), (_probes.ShouldLeave(A), _probes.Rank(A)));

            // A lasting outage must not keep the probes at their quick rate.
            _probed.Clear();
            await PassAsync(seconds: 60);
            Assert.InRange(_probed.Count, 3 * 5, 3 * 10);
        });

    [Fact]
    public void Server_is_used_again_only_after_a_whole_minute_without_a_failure() =>
        Run(async () =>
        {
            _faults["a"] = ServerFault.NoResponse;
            await WaitAtAsync(A, seconds: 20);
            _faults.Clear();
            await PassAsync(seconds: 45);
            _faults["a"] = ServerFault.NoResponse;
            await PassAsync(seconds: 11);
            _faults.Clear();

            await PassAsync(seconds: 55);
            Assert.True(_probes.ShouldLeave(A));
            await PassAsync(seconds: 30);
            Assert.False(_probes.ShouldLeave(A));
        });

    /// <summary>A large reply on a slow link delays the probes of every server that sends it.</summary>
    [Fact]
    public void At_most_half_of_the_servers_are_avoided() =>
        Run(async () =>
        {
            _faults["a"] = ServerFault.NoResponse;
            await WaitAtAsync(A, seconds: 20);
            (_faults["a"], _faults["b"]) = (ServerFault.None, ServerFault.NoResponse);
            await WaitAtAsync(Servers[1].Address, seconds: 30);

            Assert.Equal([true, false, false], Servers.Select(it => _probes.ShouldLeave(it.Address)));
        });

    private static ServerMember Create(string name) =>
        new()
        {
            Name = name,
            Id = name,
            Address = new(name, "dc1", $"{name}:8300", UsesTls: false),
            IsBootstrap = false,
            Expect = 3,
            IsReadReplica = false,
            IsPraetor = true,
        };

    private Task<ServerFault> ProbeAsync(ServerMember server, CancellationToken cancellationToken)
    {
        _probed.Add(server.Name);
        return Task.FromResult(_faults.GetValueOrDefault(server.Name));
    }

    private async Task WaitAtAsync(ServerAddress server, int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            _probes.CheckWaiting(server);
            await PassAsync(seconds: 1);
        }
    }

    private Task PassAsync(int seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _world);

    private void Run(Func<Task> test) =>
        _world.Run(
            async () => await await Task.WhenAny(_probes.RunAsync(static () => { }, CancellationToken.None), test()),
            TimeSpan.FromDays(1)
        );
}
