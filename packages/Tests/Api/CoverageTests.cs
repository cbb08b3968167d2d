using System.Collections;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Praetor.Packages.Tests.Api;

public sealed class CoverageTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly PraetorClient _client = agent.Client;

    [Fact]
    public void Every_operation_of_the_OpenAPI_file_has_a_method_or_is_listed_as_omitted()
    {
        var methods = Raw.ListMethods();
        var endpoints =
            from path in JsonNode.Parse(Raw.ReadRepositoryFile("docs/reference/openapi.json"))!["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            select $"{operation.Key.ToUpperInvariant()} {path.Key}";

        var omitted = Regex.Matches(
            Raw.ReadRepositoryFile("docs/reference/dotnet-client.md"),
            @"\n- `([A-Z]+ /v1/\S*)`"
        );
        Assert.Equal(
            endpoints.Order(),
            methods.Select(it => it.Endpoint).Concat(omitted.Select(it => it.Groups[1].Value)).Distinct().Order()
        );
        Assert.All(methods, it => Assert.NotNull(it.Area.GetMethod(it.Name)));
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Classes_have_a_property_for_every_field_that_the_agent_sends()
    {
        var node = await RegisterAsync();
        var session = (await _client.Sessions.CreateAsync(new() { Ttl = TimeSpan.FromHours(1) })).Id;
        var (local, catalog, health) = (_client.Agent, _client.Catalog, _client.Health);
        var reads = new Dictionary<string, object?>
        {
            ["acl/policies"] = (await _client.Acl.ListPoliciesAsync()).Value,
            ["acl/replication"] = (await _client.Acl.GetReplicationAsync()).Value,
            ["acl/templated-policies"] = (await _client.Acl.ListTemplatedPoliciesAsync()).Value,
            ["acl/tokens"] = (await _client.Acl.ListTokensAsync()).Value,
            ["agent/checks"] = (await local.ListChecksAsync()).Value,
            ["agent/connect/ca/leaf/web"] = (await _client.CA.GetLeafCertificateAsync("web")).Value,
            ["agent/connect/ca/roots"] = (await _client.CA.ListCachedRootsAsync()).Value,
            ["agent/health/service/name/web"] = (await local.ListServiceHealthAsync("web")).Value,
            ["agent/host"] = (await local.GetHostAsync()).Value,
            ["agent/members"] = (await local.ListMembersAsync()).Value,
            ["agent/metrics"] = (await local.GetMetricsAsync()).Value,
            ["agent/self"] = (await local.GetSelfAsync()).Value,
            ["agent/services"] = (await local.ListServicesAsync()).Value,
            ["agent/version"] = (await local.GetVersionAsync()).Value,
            ["catalog/connect/web"] = (await catalog.ListMeshInstancesAsync("web")).Value,
            [$"catalog/node/{node}"] = (await catalog.GetNodeAsync(node)).Value,
            [$"catalog/node-services/{node}"] = (await catalog.ListNodeServicesAsync(node)).Value,
            ["catalog/service/web"] = (await catalog.ListInstancesAsync("web")).Value,
            ["connect/ca/configuration"] = (await _client.CA.GetConfigurationAsync()).Value,
            ["coordinate/datacenters"] = (await _client.Coordinates.ListDatacentersAsync()).Value,
            ["health/checks/web"] = (await health.ListServiceChecksAsync("web")).Value,
            ["health/connect/web"] = (await health.ListMeshInstancesAsync("web")).Value,
            [$"health/node/{node}"] = (await health.ListNodeChecksAsync(node)).Value,
            ["operator/autopilot/configuration"] = (await _client.Operator.GetAutopilotConfigurationAsync()).Value,
            ["operator/autopilot/state"] = (await _client.Operator.GetAutopilotStateAsync()).Value,
            ["operator/raft/configuration"] = (await _client.Operator.GetRaftConfigurationAsync()).Value,
            ["praetor/backup-plan"] = (await _client.Snapshots.GetBackupPlanAsync()).Value,
            ["praetor/cluster-version"] = (await _client.Operator.GetClusterVersionAsync()).Value,
            ["praetor/downgrade-check"] = (await _client.Operator.CheckDowngradeAsync()).Value,
            ["praetor/journal"] = (await _client.Journal.ListEventsAsync()).Value,
            [$"session/node/{node}"] = (await _client.Sessions.ListForNodeAsync(node)).Value,
        };

        List<string> missing = [];
        foreach (var (path, value) in reads)
        {
            Assert.NotNull(value);
            missing.AddRange(MissingIn(value.GetType(), await _client.GetJsonAsync($"/v1/{path}"), path));
        }

        Assert.Empty(missing);
        Assert.Equal(TimeSpan.FromHours(1), (await _client.Sessions.GetAsync(session)).Value?.Ttl);
    }

    private async Task<string> RegisterAsync()
    {
        var check = new ServiceCheckRegistration { Ttl = TimeSpan.FromHours(1), Status = CheckStatus.Passing };
        await _client.Agent.RegisterServiceAsync(
            new()
            {
                Name = "web",
                Port = 80,
                Checks = [check],
                Connect = new()
                {
                    SidecarService = new()
                    {
                        Proxy = new() { Upstreams = [new() { DestinationName = "db", LocalBindPort = 5432 }] },
                    },
                },
            }
        );
        await Eventually.TrueAsync(async () => (await _client.Health.ListMeshInstancesAsync("web")).Value.Count > 0);
        await Eventually.TrueAsync(async () => (await _client.CA.ListRootsAsync()).Value.Roots.Count > 0);
        return (await _client.Catalog.ListNodesAsync()).Value[0].Name;
    }

    private static IEnumerable<string> MissingIn(Type type, JsonNode? json, string place)
    {
        if (json is null or JsonValue || type.Namespace!.StartsWith("System.Text.Json", StringComparison.Ordinal))
        {
            return [];
        }

        if (typeof(IEnumerable).IsAssignableFrom(type))
        {
            var items = json as IEnumerable<JsonNode?> ?? json.AsObject().Select(it => it.Value);
            return items.SelectMany(it => MissingIn(type.GetElementType() ?? type.GenericTypeArguments[^1], it, place));
        }

        return json.AsObject()
            .SelectMany(field =>
                type.GetProperties().FirstOrDefault(it => IsFor(it, field.Key)) is { } property
                    ? MissingIn(property.PropertyType, field.Value, place)
                    : [$"{place}: {type.Name}.{field.Key}"]
            );
    }

    private static bool IsFor(PropertyInfo property, string field) =>
        field.Equals(
            property.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name ?? property.Name,
            StringComparison.Ordinal
        );
}
