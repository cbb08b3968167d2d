using System.Net;
using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Membership;
using Praetor.Agent.Servers;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Pools;
using Xunit;
using PoolWorld = Praetor.TestKit.Pools.PoolWorld;

namespace Praetor.Agent.Tests.Servers;

/// <summary>
/// Goal: a client agent uses only the admitted servers of one cluster, and observes and saves what its rules need.
/// Method: a simulated gossip pool, whose servers have numbers and report the peers that a test gives them.
/// </summary>
public sealed class ClusterChoiceTests : IRemoteServers
{
    private const string Consul = "1.16.4:";

    private static readonly string Own = BuildTag('1');
    private static readonly string Other = BuildTag('2');
    private static readonly string Third = BuildTag('3');

    private readonly PoolWorld _world = new();
    private readonly MemoryDisk _disk = new();
    private readonly Dictionary<int, Server> _servers = [];
    private PoolMember? _client;
    private ClusterChoice? _choice;
    private Func<Task>? _stopChoice;
    private ChoiceSettings _settings = new();
    private bool _hasAcls;
    private int _calls;
    private int _moves;

    private PoolMember Client => _client ??= StartClient();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Agent_stays_with_its_cluster_while_that_cluster_has_a_leader(bool isConsul) =>
        Run(async () =>
        {
            await StartServerAsync(1, isConsul ? Consul : Own, 1);
            await AssertUsesAsync([1]);
            _calls = 0;
            await AssertUsesAsync([1], seconds: 200);
            Assert.Equal(0, _calls);

            await StartServerAsync(2, Other, 2, 3, 4);
            await AssertUsesAsync([1]);
            await RestartAgentAsync();
            await AssertUsesAsync([1]);
            Assert.Equal(0, _moves);
        });

    /// <summary>Bug: the restart of an only server moved the agent to a stray server at once, and for good.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Agent_goes_away_30_seconds_after_its_last_server_has_stopped_and_returns(
        bool isConsul,
        bool restarts
    ) =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            await StartServerAsync(2, isConsul ? Consul : Other, 2);
            await AssertUsesAsync([1]);

            await own.Member.StopAsync();
            await AssertUsesAsync([], seconds: 29);
            await AssertUsesAsync([2], seconds: 15);
            await (restarts ? RestartAgentAsync() : Task.CompletedTask);
            await AssertUsesAsync([2]);

            await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1], seconds: 6);
            Assert.Equal(restarts ? 3 : 2, _moves);
        });

    [Theory]
    [InlineData(25, 1)]
    [InlineData(35, 2)]
    public void Other_cluster_becomes_the_agents_own_after_an_hour_despite_a_restart(int minutes, int expected) =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            await StartServerAsync(2, Other, 2);
            await own.Member.StopAsync();
            await AssertUsesAsync([2], seconds: 30 * 60);
            await RestartAgentAsync();
            await AssertUsesAsync([2], seconds: minutes * 60);

            await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([expected]);
        });

    /// <summary>Bug: one survivor without a quorum kept all agents from a rebuilt cluster.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public void Agent_leaves_a_live_server_without_a_leader_only_for_a_copy(bool isConsul, bool isCopy) =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, isConsul ? Consul : Own, 1);
            await AssertUsesAsync([1]);
            own.Peers = [];
            await RestartAgentAsync();
            (await StartServerAsync(2, Other, 2)).TrustDomain = isCopy ? own.TrustDomain : "another";

            await AssertUsesAsync([1], seconds: 29);
            await AssertUsesAsync([isCopy ? 2 : 1], seconds: 15);
            own.Peers = [1];
            await AssertUsesAsync([isCopy ? 2 : 1]);
        });

    /// <summary>Bug: with the setting cluster_id, an empty server counted as a copy, and kept the agent for good.</summary>
    [Theory]
    [InlineData("new", 1)]
    [InlineData("current", 2)]
    [InlineData("rotated", 2)]
    public void Copy_needs_a_common_signing_key_beside_the_trust_domain(string key, int expected) =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            own.Peers = [];
            var other = await StartServerAsync(2, Other, 2);
            (other.TrustDomain, other.Keys) = (own.TrustDomain, [key]);
            await AssertUsesAsync([expected]);
        });

    /// <summary>Bug: the agent followed a server without ACLs, and then allowed every request.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Agent_never_uses_a_server_without_ACLs_after_a_cluster_with_ACLs(bool isConsul) =>
        Run(async () =>
        {
            _hasAcls = true;
            var own = await StartServerAsync(1, isConsul ? Consul : Own, 1);
            await AssertUsesAsync([1]);
            _hasAcls = false;
            await StartServerAsync(2, isConsul ? Consul : Other, 2);
            await AssertUsesAsync([1]);

            await own.Member.StopAsync();
            await RestartAgentAsync();
            await AssertUsesAsync([], seconds: 120);
        });

    [Fact]
    public void Separate_elections_do_not_add_up_to_a_move() =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            await StartServerAsync(2, Other, 2);
            for (var election = 0; election < 3; election++)
            {
                own.Peers = [];
                await AssertUsesAsync([1], seconds: 20);
                own.Peers = [1];
                await AssertUsesAsync([1], seconds: 10);
            }
        });

    [Fact]
    public void Server_that_responds_is_alive_although_gossip_reports_it_as_failed() =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            await StartServerAsync(2, Other, 2);

            _world.Network.GetSide = it => it.Equals(own.Member.Address.Address) ? 1 : 0;
            await AssertUsesAsync([], seconds: 90);
            _world.Network.GetSide = static _ => 0;

            await AssertUsesAsync([1], seconds: 120);
        });

    /// <summary>Bug: the agent's own outage counted as time without a leader, and its old connection was still stuck.</summary>
    [Fact]
    public void Agent_does_not_move_after_a_network_outage_of_its_own() =>
        Run(async () =>
        {
            var own = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            var other = await StartServerAsync(2, Other, 2);

            own.IsSilent = true;
            _world.Network.GetSide = it => it.Equals(own.Member.Address.Address) ? 1 : 0;
            await _world.PassAsync(TimeSpan.FromSeconds(10));
            other.IsSilent = true;
            _world.Network.GetSide = static it => it.GetAddressBytes()[^1];
            await AssertUsesAsync([], seconds: 120);

            other.IsSilent = false;
            _world.Network.GetSide = it => it.Equals(own.Member.Address.Address) ? 1 : 0;
            await Client.JoinAsync(other.Member);
            await AssertUsesAsync([], seconds: 20);

            own.IsSilent = false;
            _world.Network.GetSide = static _ => 0;
            await Client.JoinAsync(own.Member);
            await AssertUsesAsync([1]);
            Assert.Equal(0, _moves);
        });

    /// <summary>Bug: new agents chose the newest cluster, which was a server that had been installed again.</summary>
    [Theory]
    [InlineData(3, 2, 5, 1)]
    [InlineData(1, 1, 5, 1)]
    [InlineData(1, 2, 500, 2)]
    [InlineData(1, 9, 5, 2)]
    [InlineData(1, 9, 500, 1)]
    public void New_agent_chooses_by_voters_then_by_its_join_address_then_by_index(
        int voters,
        int joined,
        ulong index,
        int expected
    ) =>
        Run(async () =>
        {
            IReadOnlyList<IPAddress> addresses = [IPAddress.Parse($"10.0.0.{joined}")];
            _settings = new() { ResolveJoinAddresses = _ => Task.FromResult(addresses) };
            var first = await StartServerAsync(1, Own, 1, 7, 8);
            (first.Voters, first.Index) = (voters, index);
            (await StartServerAsync(2, Other, 2)).Index = 100;
            (await StartServerAsync(3, Third)).Voters = 5;
            await _world.PassAsync(TimeSpan.FromSeconds(5));
            await _stopChoice!(); // The first server has started the agent.
            _disk.Delete("raft-cluster");

            _choice = CreateChoice();
            Assert.Empty(ListUsed());
            StartChoice();
            await AssertUsesAsync([expected], seconds: 1);
        });

    [Theory]
    [InlineData(8, 2)]
    [InlineData(11, 1)]
    public void New_agent_corrects_its_choice_for_ten_minutes(int minutes, int expected) =>
        Run(async () =>
        {
            await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1], seconds: minutes * 60);
            (await StartServerAsync(2, Other, 2, 3, 4)).Voters = 3;
            await AssertUsesAsync([expected], seconds: 10);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void File_of_version_1_0_0_names_the_cluster_and_its_peers(bool enforcesAcls)
    {
        var id = new string('1', RaftClusterId.Length);
        var own = Assert.IsType<OwnCluster>(OwnCluster.Parse($"{id}\nid-1\nid-2\n", enforcesAcls));

        Assert.Equal((id, null, enforcesAcls), (own.Cluster.Key, own.Cluster.Origin, own.Cluster.HasAcls));
        Assert.Equal(["id-1", "id-2"], own.Cluster.Peers);
    }

    [Fact]
    public void Agent_with_a_damaged_file_chooses_as_a_new_agent() =>
        Run(async () =>
        {
            await ReplacedFile.WriteAsync(_disk, "raft-cluster", "damaged"u8.ToArray());
            await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1], seconds: 1);
        });

    /// <summary>Bug: after one forged gossip message, the agent rejected its real cluster for good.</summary>
    [Fact]
    public void Agent_recovers_from_a_forged_cluster_ID() =>
        Run(async () =>
        {
            var server = await StartServerAsync(1, Own, 1);
            await AssertUsesAsync([1]);
            await server.Member.Pool.ChangeTagAsync("build", static _ => Other, default);
            await _world.PassAsync(TimeSpan.FromSeconds(5));
            await server.Member.Pool.ChangeTagAsync("build", static _ => Own, default);

            await AssertUsesAsync([1], seconds: 5);
        });

    /// <summary>Bug: a forgotten Consul server, alive or failed, made every agent reject writes with a TTL.</summary>
    [Fact]
    public void Server_that_the_leader_rejects_is_ignored() =>
        Run(async () =>
        {
            await StartServerAsync(1, Own, 1);
            var stray = await StartServerAsync(2, Consul);
            await AssertUsesAsync([1]);
            await stray.Member.StopAsync();
            await AssertUsesAsync([1]);
            Assert.False(_choice!.Uses(stray.Announced)); // The first server has started the agent.
        });

    [Fact]
    public void Agent_follows_its_cluster_back_to_Consul() =>
        Run(async () =>
        {
            var praetor = await StartServerAsync(1, Own, 1, 2);
            var consul = await StartServerAsync(2, Consul, 1, 2);
            await AssertUsesAsync([1, 2]);

            await praetor.Member.StopAsync();
            consul.Peers = [2, 3];
            await StartServerAsync(3, Consul, 2, 3);
            await AssertUsesAsync([2, 3]);
            Assert.Equal(0, _moves);
        });

    [Fact]
    public void Agent_adopts_the_ID_that_its_cluster_gets_after_a_migration() =>
        Run(async () =>
        {
            var consul = await StartServerAsync(1, Consul, 1);
            await AssertUsesAsync([1]);
            consul.Peers = [1, 2];
            var praetor = await StartServerAsync(2, Release.BuildTag, 1, 2);
            await AssertUsesAsync([1, 2]);

            (consul.Peers, praetor.Peers) = ([], [2]);
            await praetor.Member.Pool.ChangeTagAsync("build", static _ => Own, default);
            await AssertUsesAsync([2], seconds: 5);
            Assert.Equal(0, _moves);
        });

    [Fact]
    [FuzzTarget(typeof(OwnCluster))]
    [FuzzTarget(typeof(RaftClusterId))]
    public void Damaged_file_is_read_or_rejected() =>
        DecoderFuzz.Run<StorageException>(
            [
                Encoding.UTF8.GetBytes(
                    $"{new string('1', RaftClusterId.Length)}\nid-1\nacls=1\norigin=a b\nrival=none\nabsence=5\n"
                ),
            ],
            static bytes =>
            {
                var text = OwnCluster.Parse(Encoding.UTF8.GetString(bytes), false)?.Format();
                Assert.Equal(text, OwnCluster.Parse(text ?? "", false)?.Format());
            }
        );

    ValueTask<RpcResult<TReply>> IRemoteServers.CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _calls++;
        var called = _servers.Values.Single(it => it.Announced.Name == server.Name);
        if (
            Client.FindStatus(called.Member) != MemberStatus.Alive
            && _world.Network.GetSide(called.Member.Address.Address) == 0
        )
        {
            return new(new RpcError(RpcErrorCode.ServerUnreachable, "connection refused"));
        }

        if (called.IsSilent)
        {
            return new(new RpcError(RpcErrorCode.NoResponse, "timeout"));
        }

        var peers = called
            .Peers.Select(it => method.Name == StatusMethods.RaftServerIds.Name ? $"id-{it}" : $"10.0.0.{it}:8300")
            .ToList();
        object reply = method.Name switch
        {
            "Status.Leader" => peers.FirstOrDefault(""),
            "Status.RaftStats" => new RaftStatsReply
            {
                ID = called.Announced.Id,
                RaftClusterID =
                    called
                        .Member.Pool.View.Members.Where(it => it.Name == server.Name)
                        .Select(static it => MemberVersion.FindRaftClusterId(it.Tags))
                        .Single()
                        ?.Text
                    ?? "",
                Voters = called.Voters,
                LastIndex = called.Index,
            },
            "ConnectCA.Roots" => new IndexedCARoots
            {
                TrustDomain = called.TrustDomain,
                Roots = [.. called.Keys.Select(static it => new CARoot { SigningKeyID = it })],
            },
            _ => peers,
        };
        return new(RpcResult.Success((TReply)reply));
    }

    private static string BuildTag(char digit) =>
        MemberVersion.AddRaftClusterId(Release.BuildTag, RaftClusterId.Parse(new(digit, RaftClusterId.Length))!)!; // Both are valid.

    private void Run(Func<Task> test) =>
        _world.Run(async _ =>
        {
            await test();
            await (_stopChoice?.Invoke() ?? Task.CompletedTask);
        });

    /// <param name="peers">A server without peers has no leader.</param>
    private async Task<Server> StartServerAsync(int number, string build, params int[] peers)
    {
        var tags = new Dictionary<string, string>
        {
            ["role"] = "consul",
            ["dc"] = "dc1",
            ["port"] = "8300",
            ["id"] = $"id-{number}",
            ["build"] = build,
            ["acls"] = _hasAcls ? "1" : "0",
        };
        var member = _world.Start(number, options => options with { Member = options.Member with { Tags = tags } });
        var announced = ServerMember.From(member.Name, member.Address.Address, tags)!; // The tags are a server's.
        var server = _servers[number] = new Server(member, announced)
        {
            Peers = peers,
            TrustDomain = $"{number}.consul",
        };
        await Client.JoinAsync(member);
        return server;
    }

    private PoolMember StartClient()
    {
        _client = _world.Start(20);
        var events = new PoolEventLoop(
            _client.Pool,
            it => _choice?.MemberChanged(it.Who),
            static () => { },
            static _ => { }
        );
        _client.Run("events", events.RunAsync);
        _choice = CreateChoice();
        StartChoice();
        return _client;
    }

    private ClusterChoice CreateChoice()
    {
        var choice = new ClusterChoice(
            Client.Pool,
            this,
            _settings,
            _disk,
            _world.World,
            NullLogger<ClusterChoice>.Instance
        );
        choice.Load();
        return choice;
    }

    private void StartChoice()
    {
        var stop = new CancellationTokenSource();
        var running = _choice!.RunAsync(static () => { }, () => _moves++, stop.Token); // The caller has created it.
        _stopChoice = async () =>
        {
            stop.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            stop.Dispose();
        };
    }

    private async Task RestartAgentAsync()
    {
        await _stopChoice!(); // The first server has started the agent.
        _choice = CreateChoice();
        StartChoice();
    }

    private async Task AssertUsesAsync(List<int> servers, int seconds = 60)
    {
        await _world.PassAsync(TimeSpan.FromSeconds(seconds));
        Assert.Equal(servers, ListUsed());
    }

    /// <summary>Lists the live servers that the agent uses.</summary>
    private List<int> ListUsed() =>
        [
            .. from it in Client.Pool.View.Members
            where it.Status == MemberStatus.Alive
            where ServerMember.From(it.Name, it.Address, it.Tags) is { } server && _choice?.Uses(server) == true
            let number = (int)it.Address.GetAddressBytes()[^1]
            orderby number
            select number,
        ];

    private sealed record Server(PoolMember Member, ServerMember Announced)
    {
        public int[] Peers { get; set; } = [];

        public required string TrustDomain { get; set; }

        public string[] Keys { get; set; } = ["rotated", "current"];

        public bool IsSilent { get; set; }

        public int Voters { get; set; } = 1;

        public ulong Index { get; set; }
    }
}
