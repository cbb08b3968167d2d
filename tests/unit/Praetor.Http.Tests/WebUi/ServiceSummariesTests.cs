using System.Buffers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Http.WebUi;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Http.Tests.WebUi;

public sealed class ServiceSummariesTests
{
    [Fact]
    public void Check_of_a_node_counts_once_for_all_its_instances_and_proxies()
    {
        var web = Summarize(
            "web",
            CreateInstance("b", "web-1", "web"),
            CreateInstance("b", "web-2", "web"),
            CreateInstance("a", "web-1", "web"),
            CreateInstance("b", "proxy-1", "web-proxy", destination: "web"),
            CreateInstance("c", "proxy-1", "web-proxy", destination: "web")
        );

        Assert.Equal("""[3,["a","b"],5,3]""", web);
    }

    [Fact]
    public void Proxy_that_is_its_own_destination_counts_once() =>
        Assert.Equal("""[1,["a"],1,1]""", Summarize("web", CreateInstance("a", "web-1", "web", destination: "web")));

    /// <summary>The instance has a passing check, and its node has a warning.</summary>
    private static CheckServiceNode CreateInstance(string node, string id, string name, string destination = "") =>
        new()
        {
            Node = new() { Name = node },
            Service = new()
            {
                ID = id,
                Service = name,
                Kind = destination.Length > 0 ? ServiceKinds.ConnectProxy : ServiceKinds.Typical,
                Proxy = new() { DestinationServiceName = destination },
            },
            Checks =
            [
                new()
                {
                    Node = node,
                    CheckID = "disk",
                    Status = HealthStatus.Warning,
                },
                new()
                {
                    Node = node,
                    CheckID = id,
                    ServiceID = id,
                    Status = HealthStatus.Passing,
                },
            ],
        };

    /// <summary>Returns the number of instances, the nodes, and the numbers of passing checks and of warnings.</summary>
    private static string Summarize(string name, params CheckServiceNode[] instances)
    {
        var output = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(output))
        {
            ServiceSummaries
                .Build(new ServiceDump { Nodes = instances })
                .Single(it => it.Name == name)
                .Write(json, withConnections: true);
        }

        var row = Assert.IsType<JsonObject>(JsonNode.Parse(output.WrittenSpan));
        return $"[{row["InstanceCount"]},{row["Nodes"]?.ToJsonString()},{row["ChecksPassing"]},{row["ChecksWarning"]}]";
    }
}
