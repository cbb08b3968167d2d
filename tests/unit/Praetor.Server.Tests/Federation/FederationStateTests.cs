using Praetor.Foundation.Storage;
using Praetor.Model.Catalog;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Federation;

/// <summary>The leader of a primary datacenter, on a simulated clock.</summary>
public sealed class FederationStateTests
{
    private readonly SimWorld _world = new(1);

    [Fact]
    public void Leader_writes_its_gateways_when_they_change_and_at_most_every_five_seconds() =>
        Run(async server =>
        {
            var first = await PassAsync(server, TimeSpan.FromSeconds(30));
            Assert.Null(Assert.Single(first.States ?? []).MeshGateways);
            await server.RegisterAsync("n", "web");
            Assert.Equal(first.Index, (await PassAsync(server, TimeSpan.FromMinutes(3))).Index);

            var indexes = new HashSet<ulong>();
            for (var port = 1; port <= 50; port++)
            {
                var gateway = new NodeService
                {
                    Kind = ServiceKinds.MeshGateway,
                    Service = "gw",
                    Port = port,
                };
                await server.CallAsync(
                    CatalogMethods.Register,
                    new RegisterRequest
                    {
                        Node = "n",
                        Address = "10.0.0.1",
                        Service = gateway,
                    }
                );
                indexes.Add((await PassAsync(server, TimeSpan.FromSeconds(1))).Index);
            }

            Assert.InRange(indexes.Count, 10, 17);
            var last = await PassAsync(server, TimeSpan.FromSeconds(6));
            Assert.Equal(50, last.States?[0].MeshGateways?[0].Service?.Port);
        });

    [Fact]
    public void State_of_a_datacenter_that_is_not_in_the_pool_is_deleted_after_an_hour() =>
        Run(async server =>
        {
            Assert.Null(await ApplyAsync(server, "", "dc9"));
            var before = await PassAsync(server, TimeSpan.FromMinutes(55));
            var after = await PassAsync(server, TimeSpan.FromMinutes(10));

            Assert.Equal(["dc1", "dc9"], before.States?.Select(static it => it.Datacenter));
            Assert.Equal(["dc1"], after.States?.Select(static it => it.Datacenter));
        });

    [Fact]
    public void Write_is_rejected_if_it_is_invalid_or_a_server_is_too_old_for_federation_states() =>
        Run(async server =>
        {
            Assert.Equal(
                "invalid request: missing federation state datacenter",
                await ApplyAsync(server, "upsert", "")
            );
            Assert.Equal("Invalid federation state operation: cas", await ApplyAsync(server, "cas", "dc2"));
            Assert.Null(await ApplyAsync(server, "upsert", "dc2"));
            var stored = (
                await server.CallAsync(FederationMethods.Get, new FederationStateQuery { Datacenter = "dc2" })
            ).State;
            Assert.Equal(stored?.ModifyIndex, stored?.PrimaryModifyIndex);
            Assert.NotEqual(FederationState.Empty.UpdatedAt, stored?.UpdatedAt);
            Assert.Null(await ApplyAsync(server, "delete", "dc2"));
            Assert.Null(
                (await server.CallAsync(FederationMethods.Get, new FederationStateQuery { Datacenter = "dc2" })).State
            );

            await server.Lan.SetTagsAsync(RunningServer.Tags("dc1"), CancellationToken.None);
            Assert.StartsWith(
                "Federation states are currently disabled",
                await ApplyAsync(server, "upsert", "dc2"),
                StringComparison.Ordinal
            );
        });

    private static async Task<string?> ApplyAsync(RunningServer server, string operation, string datacenter)
    {
        var state = new StoredRecord<FederationState>(
            new FederationState { Datacenter = datacenter, PrimaryModifyIndex = 999 }
        );
        return (
            await server.TryAsync(FederationMethods.Apply, new FederationStateRequest { Op = operation, State = state })
        )
            .Error
            ?.Text;
    }

    private async Task<IndexedFederationStates> PassAsync(RunningServer server, TimeSpan time)
    {
        await Task.Delay(time, _world);
        return await server.CallAsync(FederationMethods.List, new DCSpecificRequest());
    }

    private void Run(Func<RunningServer, Task> test) =>
        _world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(_world, new MemoryDisk());
                var tags = RunningServer.Tags("dc1");
                tags["ft_fs"] = "1";
                await server.Lan.SetTagsAsync(tags, CancellationToken.None);
                await test(server);
            },
            limit: TimeSpan.FromHours(2)
        );
}
