using System.Text;
using Praetor.Model.Acl;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.Simulation.Servers;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Goal: a follower responds to consistent reads from its own state, never with an old value, and forwards them where
/// it cannot. Method: three simulated servers; the test notes which methods the servers call on each other.
/// </summary>
public sealed class FollowerReadTests
{
    private const string ReadIndex = "Praetor.ReadIndex";
    private const string Forwarded = "KVS.Get";

    private static readonly KeyRequest Read = new() { Key = "key", RequireConsistent = true };

    private readonly ServerWorld _world = new(seed: 1);
    private readonly List<string> _calls = [];
    private readonly TaskCompletionSource _firstCall = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // What the leader returns instead of its read index; null for the real one.
    private object? _readIndex;

    private IServerLink Leader => _world.Running.Single(static it => it.Server.Raft.IsLeader).Server.Link;

    private SimulatedServer Follower => _world.Running.First(static it => !it.Server.Raft.IsLeader);

    [Fact]
    public void Follower_responds_with_the_write_that_the_leader_has_just_acknowledged() =>
        Run(async () =>
        {
            for (var value = 0; value < 20; value++)
            {
                await PutAsync($"{value}");
                var reply = (await GetAsync(Read)).Value;
                Assert.Equal($"{value}", ReadValue(reply));
                Assert.Equal(
                    ("consistent", true, 0),
                    (reply.ConsistencyLevel, reply.KnownLeader, reply.LastContact.Nanoseconds)
                );
            }

            Assert.Equal(Enumerable.Repeat(ReadIndex, 20), _calls);
        });

    [Fact]
    public void Reads_that_arrive_together_share_a_call_and_a_later_one_does_not_join_it() =>
        Run(async () =>
        {
            var together = Enumerable.Range(0, 100).Select(_ => GetAsync(Read)).ToList();
            await _firstCall.Task;
            var later = GetAsync(Read);
            Assert.All(await Task.WhenAll([.. together, later]), static result => Assert.Null(result.Error));
            Assert.Equal([ReadIndex, ReadIndex], _calls);
        });

    [Fact]
    public void Follower_that_is_cut_off_responds_to_no_consistent_read() =>
        Run(async () =>
        {
            var follower = Follower.Address.Address;
            _world.Pools.Network.GetSide = address => address.Equals(follower) ? 1 : 0;
            await PutAsync("newer");
            Assert.Equal(WellKnownErrors.NoLeader, (await GetAsync(Read)).Error?.Text);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Follower_forwards_reads_for_a_while_if_it_is_behind_or_its_leader_lacks_the_method(bool isBehind) =>
        Run(async () =>
        {
            _readIndex = isBehind
                ? ulong.MaxValue
                : new RpcError(RpcErrorCode.UnknownMethod, $"rpc: can't find method {ReadIndex}");
            await PutAsync("newer");
            Assert.Equal("newer", ReadValue((await GetAsync(Read)).Value));
            Assert.Equal("newer", ReadValue((await GetAsync(Read)).Value));
            Assert.Equal([ReadIndex, Forwarded, Forwarded], _calls);

            _readIndex = null;
            _calls.Clear();
            await _world.Pools.PassAsync(TimeSpan.FromSeconds(5));
            await GetAsync(Read);
            Assert.Equal([ReadIndex], _calls);
        });

    /// <summary>Bug: the age counted only from the moment at which the leader stepped down.</summary>
    [Fact]
    public void Stale_read_at_a_former_leader_reports_the_whole_time_without_a_quorum() =>
        Run(async () =>
        {
            await _world.Pools.PassAsync(TimeSpan.FromSeconds(30));
            var leader = _world.Running.Single(static it => it.Server.Raft.IsLeader);
            var stream = new ChangeStreamRequest { AllowStale = true };
            await leader.Server.Link.CallAsync(ChangeStreamMethods.Read, stream, CancellationToken.None);
            _world.Pools.Network.GetSide = address => address.Equals(leader.Address.Address) ? 1 : 0;
            await _world.Pools.PassAsync(TimeSpan.FromSeconds(20));

            var stale = new KeyRequest { Key = Read.Key, AllowStale = true };
            var reply = await leader.Server.Link.CallAsync(KvMethods.Get, stale, CancellationToken.None);
            Assert.InRange(reply.Value.LastContact.ToTimeSpan().TotalSeconds, 19.95, 21);
            var events = await leader.Server.Link.CallAsync(ChangeStreamMethods.Read, stream, CancellationToken.None);
            Assert.Equal(reply.Value.LastContact, events.Value.LastContact);
        });

    [Fact]
    public void Leader_of_Consul_is_not_asked_for_a_read_index()
    {
        _world.Slots.ToList().ForEach(static slot => slot.Build = "1.16.4:0a1b2c3d");
        Run(async () =>
        {
            Assert.Equal("first", ReadValue((await GetAsync(Read)).Value));
            Assert.Equal([Forwarded], _calls);
        });
    }

    [Fact]
    public void Blocking_query_waits_at_the_leader() =>
        Run(async () =>
        {
            var index = (await Leader.CallAsync(KvMethods.Get, Read, CancellationToken.None)).Value.Index;
            var waiting = GetAsync(Read with { MinQueryIndex = index });
            await PutAsync("newer");
            Assert.Equal("newer", ReadValue((await waiting).Value));
            Assert.Equal([Forwarded], _calls);
        });

    [Fact]
    public void Server_that_does_not_lead_rejects_the_call_for_a_read_index() =>
        Run(async () =>
        {
            var result = await Follower.Server.Link.CallAsync(StatusMethods.ReadIndex, new(), CancellationToken.None);
            Assert.Equal("node is not the leader", result.Error?.Text);
        });

    /// <summary>It has not noticed yet, and cannot know whether the others have elected another leader.</summary>
    [Fact]
    public void Leader_that_reaches_no_majority_gives_no_read_index() =>
        Run(async () =>
        {
            var leader = _world.Running.Single(static it => it.Server.Raft.IsLeader).Address.Address;
            _world.Pools.Network.GetSide = address => address.Equals(leader) ? 1 : 0;
            var result = await Leader.CallAsync(StatusMethods.ReadIndex, new(), CancellationToken.None);
            Assert.Equal("node is not the leader", result.Error?.Text);
        });

    [Fact]
    public void Method_that_needs_more_than_the_state_asks_for_no_read_index() =>
        Run(async () =>
        {
            var request = new Model.PreparedQueries.PreparedQueryExecuteRequest { RequireConsistent = true };
            await Follower.Server.Link.CallAsync(PreparedQueryMethods.Execute, request, CancellationToken.None);
            Assert.Empty(_calls);
        });

    [Fact]
    public void Token_that_the_leader_has_just_deleted_reads_nothing_on_a_follower() =>
        AclDatacenter.Run(async servers =>
        {
            await servers.SetAsync(
                new Model.Acl.AclPolicy { Name = "keys", Rules = "key \"key\" { policy = \"read\" }" }
            );
            var token = await servers.CreateAsync(new() { Policies = [new() { Name = "keys" }] });
            var read = Read with { Token = token.SecretID };
            await servers.CallAsync(KvMethods.Get, read);

            var leader = Assert.IsType<SimulatedServer>(servers.Leader.Running).Server.Link;
            var deletion = await leader.CallAsync(
                AclMethods.TokenDelete,
                new() { TokenID = token.AccessorID, Token = AclDatacenter.Management },
                CancellationToken.None
            );
            Assert.Null(deletion.Error);
            await servers.RejectsAsync(KvMethods.Get, read, "rpc error making call: ACL not found");
        });

    /// <summary>
    /// Bug: the follower had not cached the token, and with the permissions of the down policy it replied that no key
    /// exists.
    /// </summary>
    [Fact]
    public void Secondary_datacenter_without_its_primary_responds_with_the_permissions_that_its_leader_has_cached() =>
        AclDatacenter.Run(
            async (primary, secondary) =>
            {
                var write = new KvsRequest
                {
                    Op = KvOp.Set,
                    Entry = new DirEntry { Key = Read.Key },
                };
                await secondary.World.UntilAsync(
                    "the datacenters have joined",
                    async () => (await secondary.TryAsync(KvMethods.Apply, write)).Error is null
                );
                primary.CutOff(true);
                var list = await secondary.CallAsync(KvMethods.List, Read);
                Assert.Single(list.Entries ?? []);
            },
            AclDatacenter.Settings with
            {
                EnableTokenReplication = false,
            }
        );

    private static string ReadValue(IndexedDirEntries reply) =>
        Encoding.UTF8.GetString(Assert.Single(reply.Entries ?? []).Value ?? []);

    private void Run(Func<Task> test) =>
        _world.Pools.Run(async _ =>
        {
            await Task.WhenAll(_world.Slots.Select(static slot => slot.StartAsync()));
            await _world.UntilAsync(
                "all servers know the leader",
                () => Task.FromResult(_world.Running.All(static it => it.Server.Raft.Leader is not null))
            );
            await PutAsync("first");
            _world.Intercept = Note;
            await test();
            await Task.WhenAll(_world.Slots.Select(static slot => slot.CrashAsync(losesPower: false)));
        });

    private object? Note(RpcMethod method)
    {
        if (method.Name is ReadIndex or Forwarded)
        {
            _calls.Add(method.Name);
            _firstCall.TrySetResult();
        }

        return method.Name == ReadIndex ? _readIndex : null;
    }

    private async Task PutAsync(string value)
    {
        var entry = new DirEntry { Key = Read.Key, Value = Encoding.UTF8.GetBytes(value) };
        var request = new KvsRequest { Op = KvOp.Set, Entry = entry };
        Assert.Null((await Leader.CallAsync(KvMethods.Apply, request, CancellationToken.None)).Error);
    }

    private async Task<RpcResult<IndexedDirEntries>> GetAsync(KeyRequest request) =>
        await Follower.Server.Link.CallAsync(KvMethods.Get, request, CancellationToken.None);
}
