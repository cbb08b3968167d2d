using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Servers;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;
using Praetor.Model;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Agent.Tests.Servers;

/// <summary>
/// Goal: a client agent uses only the admitted servers of one cluster. Method: a simulated gossip pool, whose servers
/// have numbers and report the peers that a test gives them. Each check restarts the agent.
/// </summary>
public sealed class ClusterChoiceTests : IRemoteServers
{
    private const string Consul = "1.16.4:";

    private static readonly string Old = BuildTag('1');
    private static readonly string New = BuildTag('2');

    private readonly PoolWorld _world = new();
    private readonly MemoryDisk _disk = new();
    private readonly Dictionary<string, int[]> _peers = [];
    private readonly Dictionary<string, string> _clusterIds = [];
    private PoolMember? _client;

    private int _calls;

    private PoolMember Client => _client ??= _world.Start(20);

    [Fact]
    public void Agent_moves_only_to_a_newer_cluster_with_a_leader_after_its_servers_have_failed() =>
        _world.Run(async _ =>
        {
            var old = await StartServerAsync(1, Old, 1);
            await AssertUsesAsync([1]);
            _calls = 0;
            var rehearsal = await StartServerAsync(2, New, 2);
            await AssertUsesAsync([1]);
            Assert.Equal(0, _calls);

            _peers[rehearsal.Name] = [];
            await old.StopAsync();
            await AssertUsesAsync([1]);

            _peers[rehearsal.Name] = [2];
            await AssertUsesAsync([2]);
        });

    /// <summary>Bug: after one forged gossip message, the agent rejected its real cluster as older for good.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Agent_does_not_save_a_cluster_ID_that_the_server_does_not_confirm(bool hasChosenBefore) =>
        _world.Run(async _ =>
        {
            var server = await StartServerAsync(1, Old, 1);
            var tags = server.Pool.View.Members.Single(it => it.Name == server.Name).Tags.ToDictionary();
            if (hasChosenBefore)
            {
                await AssertUsesAsync([1]);
            }

            await server.Pool.SetTagsAsync(new Dictionary<string, string>(tags) { ["build"] = New }, default);
            await _world.PassAsync(TimeSpan.FromSeconds(5));
            await ListUsedAsync();
            await server.Pool.SetTagsAsync(tags, default);

            await AssertUsesAsync([1]);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Agent_moves_to_an_older_cluster_only_when_its_file_is_deleted(bool isConsul) =>
        _world.Run(async _ =>
        {
            await StartServerAsync(1, isConsul ? Consul : Old, 1);
            var recovered = await StartServerAsync(2, New, 2);
            await AssertUsesAsync([2]);
            await recovered.StopAsync();
            await AssertUsesAsync([2]);

            _disk.Delete("raft-cluster");
            Assert.Contains(1, await ListUsedAsync());
        });

    /// <summary>Bug: a forgotten Consul server, alive or failed, made every agent reject writes with a TTL.</summary>
    [Fact]
    public void Server_that_the_leader_rejects_is_ignored() =>
        _world.Run(async _ =>
        {
            await StartServerAsync(1, New, 1);
            var stray = await StartServerAsync(2, Consul);
            await AssertUsesAsync([1]);
            await stray.StopAsync();
            await AssertUsesAsync([1]);
        });

    [Fact]
    public void Agent_follows_its_cluster_back_to_Consul() =>
        _world.Run(async _ =>
        {
            var praetor = await StartServerAsync(1, New, 1, 2);
            var consul = await StartServerAsync(2, Consul, 1, 2);
            await AssertUsesAsync([1, 2]);

            await praetor.StopAsync();
            _peers[praetor.Name] = [];
            _peers[consul.Name] = [2, 3];
            await StartServerAsync(3, Consul, 2, 3);
            await AssertUsesAsync([1, 2, 3]);
        });

    [Fact]
    public void Agent_stays_with_a_working_cluster_that_has_no_ID() =>
        _world.Run(async _ =>
        {
            var own = await StartServerAsync(1, Consul, 1);
            await AssertUsesAsync([1]);
            var rehearsal = await StartServerAsync(2, New, 2);
            await AssertUsesAsync([1]);

            _peers[own.Name] = [];
            await AssertUsesAsync([1]);

            _peers[rehearsal.Name] = [];
            await own.StopAsync();
            await AssertUsesAsync([1]);
        });

    [Fact]
    [FuzzTarget(typeof(UsedCluster))]
    [FuzzTarget(typeof(RaftClusterId))]
    public void Damaged_file_is_read_or_rejected() =>
        DecoderFuzz.Run<StorageException>(
            [Encoding.UTF8.GetBytes($"{new string('1', RaftClusterId.Length)}\nid-1\n")],
            static bytes =>
            {
                var text = UsedCluster.Parse(Encoding.UTF8.GetString(bytes))?.Format();
                Assert.Equal(text, UsedCluster.Parse(text ?? "")?.Format());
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
        if (new RaftStatsReply { RaftClusterID = _clusterIds[server.Name] } is TReply stats)
        {
            return new(RpcResult.Success(stats));
        }

        var peers = _peers[server.Name]
            .Select(it => method.Name == StatusMethods.RaftServerIds.Name ? $"id-{it}" : $"10.0.0.{it}:8300")
            .ToList();
        object reply = method.Name == StatusMethods.Leader.Name ? peers.FirstOrDefault("") : peers;
        return new(RpcResult.Success((TReply)reply));
    }

    private static string BuildTag(char digit) =>
        MemberVersion.AddRaftClusterId(Release.BuildTag, RaftClusterId.Parse(new(digit, RaftClusterId.Length))!)!; // Both are valid.

    /// <param name="peers">A server without peers has no leader.</param>
    private async Task<PoolMember> StartServerAsync(int number, string build, params int[] peers)
    {
        var tags = new Dictionary<string, string>
        {
            ["role"] = "consul",
            ["dc"] = "dc1",
            ["port"] = "8300",
            ["id"] = $"id-{number}",
            ["build"] = build,
        };
        var server = _world.Start(number, options => options with { Member = options.Member with { Tags = tags } });
        _peers[server.Name] = peers;
        _clusterIds[server.Name] = MemberVersion.FindRaftClusterId(tags)?.Text ?? "";
        await Client.JoinAsync(server);
        return server;
    }

    private async Task AssertUsesAsync(List<int> servers) => Assert.Equal(servers, await ListUsedAsync());

    /// <summary>Runs the agent for a minute, and lists the servers that it uses, including failed ones.</summary>
    private async Task<List<int>> ListUsedAsync()
    {
        var choice = new ClusterChoice(Client.Pool, this, _disk, _world.World, NullLogger<ClusterChoice>.Instance);
        choice.Load();

        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1), _world.World);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => choice.RunAsync(static () => { }, stop.Token));
        return
        [
            .. Client
                .Pool.View.Members.Where(it =>
                    ServerMember.From(it.Name, it.Address, it.Tags) is { } server && choice.Uses(server)
                )
                .Select(static it => (int)it.Address.GetAddressBytes()[^1])
                .Order(),
        ];
    }
}
