using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Intentions;

public sealed class IntentionHandlersTests
{
    private static readonly Intention WebToDb = new()
    {
        SourceName = "web",
        DestinationName = "db",
        Action = "deny",
    };

    [Fact]
    public async Task Leader_converts_the_table_of_an_old_Consul_to_entries()
    {
        await using var server = await StartAsync();
        await using var archive = File.OpenRead(
            Path.Combine(AppContext.BaseDirectory, "Captures", "consul-1.7.3-intentions.snap")
        );
        Assert.Null(
            await server.Snapshots.RestoreAsync(new SnapshotRequest { Op = SnapshotOp.Restore }, archive, default)
        );

        var list = await server.CallAsync(IntentionMethods.List, new IntentionListRequest());
        while (list.DataOrigin == "legacy")
        {
            Assert.Equal(3, list.Intentions?.Count);
            list = await server.CallAsync(
                IntentionMethods.List,
                new IntentionListRequest { MinQueryIndex = list.Index }
            );
        }

        var intentions = list.Intentions ?? [];
        Assert.Equal(
            ["web db allow 9", "* db deny 8", "* * deny 5"],
            intentions.Select(static it => $"{it.SourceName} {it.DestinationName} {it.Action} {it.Precedence}")
        );
        Assert.Equal(
            (36, "v", false),
            (intentions[0].ID.Length, intentions[0].Meta?["k"], intentions[0].CreatedAt.IsZero)
        );
        Assert.Empty(
            (await server.CallAsync(IntentionMethods.List, new IntentionListRequest { Legacy = true })).Intentions ?? []
        );
    }

    /// <summary>Consul 1.16 replaces or deletes the peer's source.</summary>
    [Theory]
    [InlineData(IntentionRequest.Upsert)]
    [InlineData(IntentionRequest.Delete)]
    public async Task Change_of_a_local_source_is_rejected_if_a_peer_source_has_the_same_name(string op)
    {
        await using var server = await StartAsync();
        await server.CallAsync(
            ConfigEntryMethods.Apply,
            BuildEntry(
                new()
                {
                    Name = "web",
                    Peer = "east",
                    Action = "deny",
                },
                new() { Name = "web", Action = "allow" }
            )
        );

        var result = await server.TryAsync(
            IntentionMethods.Apply,
            new IntentionRequest { Op = op, Intention = new(WebToDb) }
        );

        Assert.Equal("The peer \"east\" has a source of the same name. Use config entries instead", result.Error?.Text);
    }

    [Fact]
    public async Task Client_cannot_set_fields_that_only_the_leader_may_write()
    {
        await using var server = await StartAsync();
        var deleteAll = await server.TryAsync(
            IntentionMethods.Apply,
            new IntentionRequest { Op = IntentionRequest.DeleteAll }
        );
        var mutation = await server.TryAsync(
            IntentionMethods.Apply,
            new IntentionRequest
            {
                Op = IntentionRequest.Upsert,
                Intention = new(WebToDb),
                Mutation = new(),
            }
        );
        Assert.Equal("Invalid Intention operation: delete-all", deleteAll.Error?.Text);
        Assert.Equal("Mutation field is internal only and must not be set via RPC", mutation.Error?.Text);
    }

    [Fact]
    public async Task Waiting_match_gets_a_response_when_the_wildcard_gets_an_intention()
    {
        await using var server = await StartAsync();
        var request = new IntentionQueryRequest
        {
            Match = new() { Type = IntentionQueryMatch.ByDestination, Entries = [new() { Name = "db" }] },
        };
        var index = (await server.CallAsync(IntentionMethods.Match, request)).Index;
        var waiting = server.CallAsync(IntentionMethods.Match, request with { MinQueryIndex = index });

        await server.CallAsync(
            IntentionMethods.Apply,
            new IntentionRequest
            {
                Op = IntentionRequest.Upsert,
                Intention = new(WebToDb with { DestinationName = "*" }),
            }
        );

        Assert.Equal(6, Assert.Single(Assert.Single((await waiting).Matches ?? []) ?? []).Precedence);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("deny", false)]
    public async Task Default_policy_decides_a_check_without_an_intention(string policy, bool isAllowed)
    {
        await using var server = await RunningServer.StartAsync(
            RunningServer.WithMesh with
            {
                Acl = new() { DefaultIntentionPolicy = policy },
            }
        );
        var check = new IntentionQueryCheck
        {
            SourceName = "web",
            DestinationName = "db",
            SourceType = "consul",
        };
        Assert.Equal(
            isAllowed,
            (await server.CallAsync(IntentionMethods.Check, new IntentionQueryRequest { Check = check })).Allowed
        );
    }

    [Fact]
    public async Task Server_without_the_mesh_rejects_intentions()
    {
        await using var server = await RunningServer.StartAsync(RunningServer.Settings);
        RpcError?[] errors =
        [
            (await server.TryAsync(IntentionMethods.List, new IntentionListRequest())).Error,
            (
                await server.TryAsync(
                    IntentionMethods.Apply,
                    new IntentionRequest { Op = IntentionRequest.Upsert, Intention = new(WebToDb) }
                )
            ).Error,
            (
                await server.TryAsync(
                    ConfigEntryMethods.Apply,
                    BuildEntry(new IntentionSource { Name = "web", Action = "deny" })
                )
            ).Error,
        ];
        Assert.All(errors, static error => Assert.Equal(WellKnownErrors.MeshDisabled, error?.Text));
    }

    private static ConfigEntryRequest BuildEntry(params IntentionSource[] sources) =>
        new(
            ConfigEntry.Create(
                ConfigEntryKinds.ServiceIntentions,
                new ServiceIntentions { Name = "db", Sources = sources }
            ),
            ConfigEntryOp.Upsert,
            "",
            ""
        );

    private static async Task<RunningServer> StartAsync()
    {
        var server = await RunningServer.StartAsync(RunningServer.WithMesh);
        await server.AwaitFirstRoundAsync();
        return server;
    }
}
