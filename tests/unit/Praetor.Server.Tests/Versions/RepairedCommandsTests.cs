using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Versions;

/// <summary>
/// The commands that cluster version 2 applies differently. Below that version, the leader must keep them out of the log.
/// </summary>
public sealed class RepairedCommandsTests
{
    [Theory]
    [InlineData(ClusterVersions.Consul)]
    [InlineData(ClusterVersions.V1)]
    [InlineData(ClusterVersions.V2)]
    public async Task Invalid_cas_fails_its_transaction_at_every_version(int version)
    {
        await using var server = await StartAsync(version);
        var key = new TxnOp
        {
            KV = new()
            {
                Verb = KvOp.Set,
                Entry = new() { Key = "a" },
            },
        };
        var node = new TxnOp
        {
            Node = new()
            {
                Verb = TxnVerb.Set,
                Node = new() { Name = "n", Address = "10.0.0.1" },
            },
        };
        var check = new TxnOp
        {
            Check = new()
            {
                Verb = TxnVerb.Cas,
                Check = new() { Node = "n", CheckID = "c" },
            },
        };

        var error = Assert.Single((await ApplyAsync(server, key, check)).Errors ?? []);
        Assert.Equal((1, "Missing node registration"), (error.OpIndex, error.What));
        Assert.NotNull((await ApplyAsync(server, new TxnOp { KV = key.KV with { Verb = KvOp.Get } })).Errors);

        Assert.Null((await ApplyAsync(server, node, check)).Errors);
        error = Assert.Single((await ApplyAsync(server, key, check)).Errors ?? []);
        Assert.Equal((1, "failed to set check \"c\" on node \"n\", index is stale"), (error.OpIndex, error.What));
    }

    [Theory]
    [InlineData(ClusterVersions.Consul, false)]
    [InlineData(ClusterVersions.V1, false)]
    [InlineData(ClusterVersions.V1, true)]
    [InlineData(ClusterVersions.V2, false)]
    [InlineData(ClusterVersions.V2, true)]
    public async Task Transaction_cannot_evade_a_lock_delay_at_any_version(int version, bool failsCheck)
    {
        await using var server = await StartAsync(version);
        var (holder, rival) = (await CreateSessionAsync(server, "n"), await CreateSessionAsync(server, "m"));
        Assert.Null((await ApplyAsync(server, Lock(holder))).Errors);
        var critical = new HealthCheck
        {
            Node = "n",
            CheckID = "c",
            Status = HealthStatus.Critical,
        };
        var invalidation = failsCheck
            ? new TxnOp
            {
                Check = new() { Verb = TxnVerb.Set, Check = critical },
            }
            : new TxnOp
            {
                Node = new()
                {
                    Verb = TxnVerb.Delete,
                    Node = new() { Name = "n" },
                },
            };

        var error = Assert.Single((await ApplyAsync(server, invalidation, Lock(rival))).Errors ?? []);

        Assert.StartsWith("failed to lock key \"a\" due to lock delay", error.What, StringComparison.Ordinal);
        Assert.Null((await ApplyAsync(server, Lock(holder))).Errors);

        static TxnOp Lock(string session) =>
            new()
            {
                KV = new()
                {
                    Verb = KvOp.Lock,
                    Entry = new() { Key = "a", Session = session },
                },
            };
    }

    [Theory]
    [InlineData(ClusterVersions.V1, true)]
    [InlineData(ClusterVersions.V2, false)]
    public async Task Last_config_entry_of_a_sidecar_cannot_be_deleted_below_version_2(int version, bool isRejected)
    {
        await using var server = await StartAsync(version);
        await server.WriteAsync(ConfigEntryKinds.ServiceDefaults, "web");
        await server.WriteAsync(ConfigEntryKinds.ServiceResolver, "web");
        await server.AddAsync(MeshCalls.BuildProxy("web"));

        Assert.Null(await DeleteAsync(ConfigEntryKinds.ServiceResolver));
        var error = await DeleteAsync(ConfigEntryKinds.ServiceDefaults);
        Assert.Equal(
            isRejected,
            error?.Text.Contains("First deregister the sidecar", StringComparison.Ordinal) ?? false
        );

        await server.AddAsync(new() { Service = "web" });
        Assert.Null(await DeleteAsync(ConfigEntryKinds.ServiceDefaults));

        async Task<RpcError?> DeleteAsync(string kind) =>
            (await server.TryAsync(ConfigEntryMethods.Delete, new(ConfigEntry.ForDeletion(kind, "web", 0)))).Error;
    }

    private static async Task<RunningServer> StartAsync(int version)
    {
        var server = await RunningServer.StartAsync(RunningServer.WithMesh);
        await server.AwaitFirstRoundAsync();
        await server.CallAsync(VersionMethods.Hold, new() { IsHeld = true, Version = version });
        return server;
    }

    private static async Task<string> CreateSessionAsync(RunningServer server, string node)
    {
        await server.RegisterAsync(node, "web");
        var session = new Session
        {
            Node = node,
            NodeChecks = ["c"],
            LockDelay = GoDuration.FromSeconds(15),
        };
        return await server.CallAsync(SessionMethods.Apply, new() { Op = SessionOp.Create, Session = session });
    }

    private static Task<TxnResponse> ApplyAsync(RunningServer server, params TxnOp[] operations) =>
        server.CallAsync(TxnMethods.Apply, new TxnRequest { Ops = operations });
}
