using System.Text;
using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.Proxies;
using Xunit;

namespace Praetor.Mesh.Tests.Entries;

public sealed class CentralConfigTests
{
    /// <summary>
    /// Goal: an agent registers a proxy as Consul's agent does. Method: what Consul's agents had on disk, the
    /// registration and the central configuration, is merged and compared with what they sent to the servers.
    /// </summary>
    [Fact]
    public void Proxies_are_merged_as_Consuls_agents_merge_them()
    {
        var rows = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "Captures", "central-config.jsonl"));
        Assert.Equal(9, rows.Length);
        foreach (var row in rows)
        {
            using var json = JsonDocument.Parse(row);
            var root = json.RootElement;
            var registered = Decode<NodeService>(root.GetProperty("service"));
            var central = Decode<ServiceConfigResponse>(root.GetProperty("central"));
            var sent = WireRecords.Decode<RegisterRequest>(
                Convert.FromHexString(root.GetProperty("registered").GetString() ?? "")
            );
            Assert.NotNull(sent.Service);
            var id = root.GetProperty("id").GetString() + " ";
            Assert.Equal(id + Show(sent.Service.Proxy), id + Show(CentralConfig.Merge(registered.Proxy, central)));
        }
    }

    [Fact]
    public void Registration_wins_over_the_central_configuration()
    {
        var registered = new ConnectProxyConfig
        {
            Mode = "direct",
            MeshGateway = new MeshGatewayConfig { Mode = "none" },
            Config = new SortedList<string, object?> { ["protocol"] = "grpc", ["timeout"] = 0d },
        };
        var merged = CentralConfig.Merge(
            registered,
            new ServiceConfigResponse
            {
                Mode = "transparent",
                MeshGateway = new MeshGatewayConfig { Mode = "local" },
                ProxyConfig = new SortedList<string, object?> { ["protocol"] = "http", ["timeout"] = 5d },
            }
        );
        Assert.Equal(("direct", "none"), (merged.Mode, merged.MeshGateway.Mode));
        // An empty value counts as none, as in Consul.
        Assert.Equal(("grpc", 5d), (merged.Config?["protocol"], merged.Config?["timeout"]));
    }

    [Theory]
    [InlineData("", null, "http")]
    [InlineData("east", null, null)]
    [InlineData("east", "grpc", "grpc")]
    public void An_upstream_at_a_peer_takes_no_central_protocol(string peer, string? registered, string? merged)
    {
        var upstream = new Upstream
        {
            DestinationName = "api",
            DestinationPeer = peer,
            Config = new SortedList<string, object?> { ["protocol"] = registered },
        };
        var central = new UpstreamSettings
        {
            Upstream = new PeeredServiceName
            {
                ServiceName = new ServiceName { Name = "api" },
                Peer = peer,
            },
            Config = new SortedList<string, object?> { ["protocol"] = "http" },
        };
        var proxy = CentralConfig.Merge(new() { Upstreams = [upstream] }, new() { UpstreamConfigs = [central] });
        Assert.Equal(merged, Assert.Single(proxy.Upstreams ?? []).Config?.GetValueOrDefault("protocol"));
    }

    [Fact]
    public void Access_logs_are_merged_by_field_and_central_extensions_are_used_without_their_constraints()
    {
        var merged = CentralConfig.Merge(
            new()
            {
                AccessLogs = new() { Type = "stderr" },
                EnvoyExtensions = [new() { Name = "own" }],
            },
            new()
            {
                AccessLogs = new() { Enabled = true, Type = "stdout" },
                EnvoyExtensions = [new() { Name = "central", EnvoyVersion = ">= 1.20" }],
            }
        );
        Assert.Equal(new AccessLogsConfig { Enabled = true, Type = "stderr" }, merged.AccessLogs);
        Assert.Equal([new EnvoyExtension { Name = "central" }], merged.EnvoyExtensions);
    }

    private static T Decode<T>(JsonElement json)
        where T : IJsonRecord<T> => GoJson.Decode<T>(Encoding.UTF8.GetBytes(json.GetRawText()));

    private static string Show(ConnectProxyConfig proxy) =>
        Encoding.UTF8.GetString(GoJson.Encode(proxy, GoJson.Pretty));
}
