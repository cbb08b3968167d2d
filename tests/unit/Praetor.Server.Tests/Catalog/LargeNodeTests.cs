using Praetor.Model.Catalog;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

public sealed class LargeNodeTests
{
    private const int Count = 40;

    private static readonly RegisterRequest Heavy = new() { Node = "heavy", Address = "10.0.0.1" };

    /// <summary>Bug: lists replaced the metadata and the checks of such a node with a placeholder.</summary>
    [Fact]
    public async Task Every_instance_is_listed_with_its_complete_node()
    {
        await using var server = await RunningServer.StartAsync();
        var notes = new string('n', 200_000);
        var meta = Enumerable.Range(0, 30).ToDictionary(static it => $"k{it}", static _ => new string('v', 200));
        await FillAsync(server, Heavy);
        await server.CallAsync(
            CatalogMethods.Register,
            Heavy with
            {
                NodeMeta = meta,
                Check = new() { Name = "c", Notes = notes },
            }
        );

        var instances = (await server.CallAsync(HealthMethods.ServiceNodes, new() { ServiceName = "web" })).Nodes ?? [];

        Assert.Equal(Count, instances.Count);
        Assert.All(instances, it => Assert.Equal((meta.Count, notes), (it.Node?.Meta?.Count, it.Checks?[0].Notes)));
    }

    [Fact]
    public void Health_evaluation_keeps_only_one_node_check_of_each_severity()
    {
        HealthCheck[] failing =
        [
            new() { Status = HealthStatus.Critical },
            new() { Status = HealthStatus.Critical, CheckID = "_node_maintenance" },
        ];
        HealthCheck[] odd = [.. Enumerable.Range(0, 100).Select(static it => new HealthCheck { Status = $"s{it}" })];

        Assert.Equal(
            [odd[0], .. failing, odd[1]],
            JoinedChecks.Decisive(new JoinedChecks([.. odd, .. failing, .. failing], [odd[1]]))
        );
    }

    private static async Task FillAsync(RunningServer server, RegisterRequest node)
    {
        for (var i = 0; i < Count; i++)
        {
            var check = new HealthCheck
            {
                Name = $"i{i}",
                ServiceID = $"i{i}",
                Status = HealthStatus.Passing,
            };
            await server.CallAsync(
                CatalogMethods.Register,
                node with
                {
                    Service = new() { ID = $"i{i}", Service = "web" },
                    Check = check,
                }
            );
        }
    }
}
