using Praetor.Acl.Tokens;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server;
using Praetor.Simulation.Servers;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// Three simulated servers with access control on. Requests go to a follower, with the management token unless they
/// have another.
/// </summary>
internal sealed class AclDatacenter(ServerWorld world, string name)
{
    public const string Management = "11111111-2222-3333-4444-555555555555";

    public static AclSettings Settings { get; } =
        new()
        {
            Enabled = true,
            DefaultPolicy = "deny",
            EnableTokenReplication = true,
            InitialManagement = Management,
        };

    public ServerWorld World => world;

    public ServerSlot Leader => Slots.Single(Leads);

    public PraetorServer Follower => GetServer(Slots.First(slot => slot.Running is not null && !Leads(slot)));

    private IEnumerable<ServerSlot> Slots => world.Slots.Where(slot => slot.Datacenter == name);

    /// <summary>Runs a test with one datacenter.</summary>
    public static void Run(Func<AclDatacenter, Task> test, AclSettings? acl = null) => Run(1, all => test(all[0]), acl);

    /// <summary>Runs a test with a primary and a secondary datacenter.</summary>
    public static void Run(
        Func<AclDatacenter, AclDatacenter, Task> test,
        AclSettings? acl = null,
        bool hasMesh = false
    ) => Run(2, all => test(all[0], all[1]), acl, hasMesh);

    public void ReplicateWith(string secret) =>
        Slots.ToList().ForEach(slot => slot.Tokens.Set(AgentTokenKind.Replication, secret));

    public void CutOff(bool isCutOff)
    {
        var own = Slots.Select(slot => slot.Address.Address).ToList();
        world.Pools.Network.GetSide = address => isCutOff && own.Contains(address) ? 1 : 0;
    }

    public async Task ReplaceLeaderAsync()
    {
        await Leader.CrashAsync(losesPower: true);
        await UntilLeaderAsync();
    }

    public async Task<RpcResult<TReply>> TryAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
        where TRequest : notnull
    {
        object sent = request switch
        {
            QueryOptions { Token: "" } read => read with { Token = Management },
            WriteRequest { Token: "" } write => write with { Token = Management },
            _ => request,
        };
        return await Follower.Link.CallAsync(method, (TRequest)sent, CancellationToken.None);
    }

    public async Task<TReply> CallAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request)
        where TRequest : notnull
    {
        Assert.True((await TryAsync(method, request)).TryGet(out var reply, out var error), $"{method}: {error}");
        return reply;
    }

    public async Task RejectsAsync<TRequest, TReply>(RpcMethod<TRequest, TReply> method, TRequest request, string text)
        where TRequest : notnull =>
        Assert.Contains(text, (await TryAsync(method, request)).Error?.Text, StringComparison.Ordinal);

    public Task<AclPolicy> SetAsync(AclPolicy policy) => CallAsync(AclMethods.PolicySet, new() { Policy = policy });

    public Task<AclRole> SetAsync(AclRole role) => CallAsync(AclMethods.RoleSet, new() { Role = role });

    public Task<AclToken> CreateAsync(AclToken token) =>
        CallAsync(AclMethods.TokenSet, new() { AclToken = token, Create = true });

    /// <summary>A token with a new policy that gives <c>acl:read</c>.</summary>
    public async Task<AclToken> CreateReaderAsync()
    {
        await SetAsync(new AclPolicy { Name = "reader", Rules = "acl = \"read\"" });
        return await CreateAsync(new() { Policies = [new() { Name = "reader" }] });
    }

    public Task<string> DeleteAsync(AclToken token) =>
        CallAsync(AclMethods.TokenDelete, new() { TokenID = token.AccessorID });

    /// <summary>Whether the token is in the state, also if it has expired.</summary>
    public async Task<bool> StoresAsync(AclToken token) =>
        (await CallAsync(AclMethods.TokenBatchRead, new() { AccessorIDs = [token.AccessorID] })).Tokens is [_];

    public Task<AclReplicationStatus> StatusAsync() =>
        CallAsync(AclMethods.ReplicationStatus, new() { AllowStale = true });

    /// <summary>Waits until the policies, roles and global tokens are those of the other datacenter.</summary>
    public async Task UntilEqualsAsync(AclDatacenter primary)
    {
        var expected = await primary.ContentAsync();
        await world.UntilAsync(
            $"{name} has {string.Join('\n', expected)}",
            async () => (await ContentAsync()).SequenceEqual(expected)
        );
    }

    /// <summary>Kills all servers and starts the former leader, which then has no quorum.</summary>
    public async Task<PraetorServer> RestartLeaderAloneAsync()
    {
        var leader = Leader;
        await Task.WhenAll(Slots.Select(slot => slot.CrashAsync(losesPower: false)));
        await leader.StartAsync();
        return GetServer(leader);
    }

    /// <summary>Replaces all servers by ones with empty disks.</summary>
    public async Task RebuildAsync()
    {
        await Task.WhenAll(Slots.Select(slot => slot.CrashAsync(losesPower: true)));
        Slots.ToList().ForEach(slot => slot.Disk = new SimDisk(world.Time.Random, world.Time));
        await Task.WhenAll(Slots.Select(slot => slot.StartAsync()));
        await UntilLeaderAsync();
    }

    private static void Run(int count, Func<AclDatacenter[], Task> test, AclSettings? acl, bool hasMesh = false)
    {
        using var measurements = new Measurements();
        var world = new ServerWorld(seed: 17, count)
        {
            Configure = settings =>
                settings with
                {
                    PrimaryDatacenter = "dc1",
                    Acl = acl ?? Settings,
                    CA = hasMesh ? MeshClient.BuiltIn(256) : settings.CA,
                },
            Measurements = measurements,
        };
        var all = Enumerable.Range(1, count).Select(number => new AclDatacenter(world, $"dc{number}")).ToArray();
        world.Pools.Run(async _ =>
        {
            await Task.WhenAll(world.Slots.Select(static slot => slot.StartAsync()));
            foreach (var datacenter in all)
            {
                datacenter.ReplicateWith(Management);
                await datacenter.UntilLeaderAsync();
            }

            await test(all);
            world.Running.ToList().ForEach(server => server.ThrowIfFailed());
        });
    }

    private static bool Leads(ServerSlot slot) => slot.Running?.Server.Raft.IsReadyLeader == true;

    private static PraetorServer GetServer(ServerSlot slot) => Assert.IsType<PraetorServer>(slot.Running?.Server);

    private Task UntilLeaderAsync() =>
        world.UntilAsync($"{name} has a leader", () => Task.FromResult(Slots.Any(Leads)));

    private async Task<string[]> ContentAsync()
    {
        var policies = (await CallAsync(AclMethods.PolicyList, new())).Policies ?? [];
        var roles = (await CallAsync(AclMethods.RoleList, new())).Roles ?? [];
        var tokens = (await CallAsync(AclMethods.TokenList, new() { IncludeGlobal = true })).Tokens ?? [];
        return
        [
            .. policies.Select(it => $"{it.ID} {it.Name} {Convert.ToHexString(it.Hash ?? [])}"),
            .. roles.Select(it => $"{it.ID} {it.Name} {string.Join(' ', it.Policies ?? [])}"),
            .. tokens.Select(it =>
                $"{it.AccessorID} {it.SecretID} {it.Description} {string.Join(' ', it.Policies ?? [])}"
            ),
        ];
    }
}
