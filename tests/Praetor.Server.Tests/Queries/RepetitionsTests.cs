using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Server.Queries;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Queries;

/// <summary>Bug: one read of what a narrow token had stored in 400 KB took 800 MB.</summary>
public sealed class RepetitionsTests
{
    [Fact]
    public async Task Reads_that_repeat_a_long_check_are_refused_and_narrower_ones_are_not()
    {
        await using var server = await RunningServer.StartAsync();
        var node = new RegisterRequest { Node = "n", Address = "10.0.0.1" };
        for (var i = 0; i < 40; i++)
        {
            await server.TryAsync(
                CatalogMethods.Register,
                node with
                {
                    Service = new() { ID = $"i{i}", Service = "web" },
                }
            );
        }

        await server.TryAsync(
            CatalogMethods.Register,
            node with
            {
                Check = new()
                {
                    Name = "c",
                    Status = HealthStatus.Passing,
                    Notes = new string('n', 2 << 20),
                },
            }
        );
        await server.TryAsync(
            PreparedQueryMethods.Apply,
            new()
            {
                Op = "create",
                Query = new()
                {
                    Name = "q",
                    Service = new() { Service = "web" },
                },
            }
        );

        string?[] errors =
        [
            (await server.TryAsync(HealthMethods.ServiceNodes, new() { ServiceName = "web" })).Error?.Text,
            (await server.TryAsync(CatalogMethods.ServiceDump, new())).Error?.Text,
            (await server.TryAsync(PreparedQueryMethods.Execute, new() { QueryIDOrName = "q" })).Error?.Text,
        ];

        Assert.All(errors, static it => Assert.StartsWith("The answer would repeat", it, StringComparison.Ordinal));
        Assert.Null(
            (await server.TryAsync(PreparedQueryMethods.Execute, new() { QueryIDOrName = "q", Limit = 3 })).Error
        );
        Assert.Null((await server.TryAsync(CatalogMethods.ServiceNodes, new() { ServiceName = "web" })).Error);
    }

    [Theory]
    [InlineData(7_000, false)]
    [InlineData(20_000, true)]
    public void Long_nodes_count_and_tags_do_not(int length, bool isRefused)
    {
        var text = new string('t', length);
        var instances = new IndexedServiceNodes
        {
            ServiceNodes = [.. Enumerable.Repeat(new ServiceNode { Datacenter = text }, 20_000)],
        };
        var checks = new IndexedHealthChecks
        {
            HealthChecks = [.. Enumerable.Repeat(new HealthCheck { ServiceTags = [text] }, 20_000)],
        };

        Assert.Equal(isRefused, Repetitions.FaultOf(instances) is not null);
        Assert.Null(Repetitions.FaultOf(checks));
    }

    [Fact]
    public void Health_is_decided_by_one_check_of_each_kind_of_the_node()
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
}
