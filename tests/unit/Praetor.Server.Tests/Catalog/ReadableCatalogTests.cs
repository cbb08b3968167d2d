using Praetor.Model.Catalog;
using Praetor.Model.Summaries;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

public sealed class ReadableCatalogTests
{
    private static readonly ReadableCatalog Shop = ReadableCatalog.FromNodeDumps([
        BuildNode(
            "a",
            ["api", "cart", "db"],
            Failing("a", "_service_maintenance:db", "db"),
            Failing("a", "http", "db")
        ),
        BuildNode("b", ["cart", "web"], Failing("b", "http", "web"), Failing("b", "serfHealth", "")),
    ]);

    [Fact]
    public void Summary_lists_critical_services_first_and_names_the_check_that_causes_each_failure()
    {
        var summary = Shop.Summarize(new() { Services = 3, Nodes = 1 });

        Assert.Equal(
            ["web serfHealth", "cart serfHealth", "db _service_maintenance:db"],
            (summary.Services ?? []).Select(static it => $"{it.Name} {it.Cause?.CheckID}")
        );
        Assert.Equal(
            new StateCounts
            {
                Critical = 1,
                Warning = 1,
                Maintenance = 1,
                Passing = 1,
            },
            summary.ServiceCounts
        );
        Assert.Equal(new StateCounts { Critical = 2 }, Assert.Single(summary.Nodes ?? []).Instances);
    }

    [Theory]
    [InlineData("B.LAN:80", "web cart")]
    [InlineData("a.lan cart", "cart")]
    [InlineData("a.lan b.lan", "")]
    public void Search_finds_the_services_of_which_one_instance_has_all_words(string search, string found) =>
        Assert.Equal(
            found,
            string.Join(
                ' ',
                (Shop.Summarize(new() { Services = 9, Search = search }).Services ?? []).Select(static it => it.Name)
            )
        );

    private static NodeDump BuildNode(string name, string[] services, params HealthCheck[] checks) =>
        new()
        {
            Node = name,
            Address = $"{name}.lan",
            Services =
            [
                .. services.Select(static it => new NodeService
                {
                    ID = it,
                    Service = it,
                    Port = 80,
                }),
            ],
            Checks = checks,
        };

    private static HealthCheck Failing(string node, string id, string service) =>
        new()
        {
            Node = node,
            CheckID = id,
            ServiceID = service,
            Status = HealthStatus.Critical,
        };
}
