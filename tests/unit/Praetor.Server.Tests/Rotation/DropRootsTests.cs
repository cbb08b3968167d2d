using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Model.Rotation;
using Praetor.Server.Rotation;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Rotation;

public sealed class DropRootsTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Old_root_stays_while_a_sidecar_lags_unless_the_request_is_forced(bool isForced)
    {
        await using var server = await RunningServer.StartAsync(RunningServer.WithMesh);
        await server.AwaitFirstRoundAsync();
        var old = Assert.Single(await ListRootsAsync());
        await ReportAsync(old);
        await server.CallAsync(CAMethods.Rotate, new() { RootID = old.ID });
        var active = Assert.Single(await ListRootsAsync(), static it => it.Active);

        Assert.Matches(
            "web-sidecar-proxy on ",
            (await server.TryAsync(RotationMethods.DropOldRoots, new())).Error?.Text
        );
        Assert.Equal(2, (await ListRootsAsync()).Count);

        await ReportAsync(isForced ? old : active);
        Assert.Equal(
            [old.ID],
            (await server.CallAsync(RotationMethods.DropOldRoots, new() { Force = isForced })).RootIDs
        );
        Assert.Equal(active.ID, Assert.Single(await ListRootsAsync()).ID);
        Assert.Empty((await server.CallAsync(RotationMethods.DropOldRoots, new())).RootIDs ?? []);

        async Task<IReadOnlyList<CARoot>> ListRootsAsync() =>
            (await server.CallAsync(CAMethods.Roots, new())).Roots ?? [];

        Task ReportAsync(CARoot root) =>
            server.CallAsync(
                TopologyMethods.ReportProxies,
                new()
                {
                    Node = server.Lan.Name,
                    Proxies =
                    [
                        new()
                        {
                            ID = "web-sidecar-proxy",
                            Node = server.Lan.Name,
                            Service = "web",
                            SigningKeyID = root.SigningKeyID,
                        },
                    ],
                }
            );
    }

    [Fact]
    public void Sidecar_that_the_caller_may_not_read_counts_but_is_not_named()
    {
        ProxyStatus[] all = [new() { ID = "hidden", SigningKeyID = "old" }, new() { ID = "gateway" }];

        Assert.EndsWith(
            "lag: 1",
            DropRootsHandler.ValidateSidecars("new", all, readable: [])?.Text,
            StringComparison.Ordinal
        );
    }
}
