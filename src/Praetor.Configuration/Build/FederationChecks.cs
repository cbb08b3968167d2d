namespace Praetor.Configuration.Build;

/// <summary>Validates the settings for WAN federation through mesh gateways, with Consul's messages.</summary>
internal static class FederationChecks
{
    private const string Key = "connect.enable_mesh_gateway_wan_federation";

    public static IEnumerable<ConfigProblem> All(AgentConfig config)
    {
        var (node, isOn, hasGateways) = (
            config.Node,
            config.Connect.MeshGatewayWanFederation,
            config.Join.PrimaryGateways.Count > 0
        );
        (bool IsBroken, string Text, string Key)[] rules =
        [
            (isOn && !config.Connect.Enabled, $"'{Key}=true' requires 'connect.enabled=true'", Key),
            (isOn && !node.Server, $"'{Key} = true' requires 'server = true'", Key),
            (
                isOn && node.Name.Contains('/', StringComparison.Ordinal),
                $"'{Key} = true' requires that 'node_name' not contain '/' characters",
                Key
            ),
            (
                isOn && config.Join.RetryJoinWan.Count > 0,
                $"'retry_join_wan' is incompatible with '{Key} = true'",
                "retry_join_wan"
            ),
            (hasGateways && !node.Server, "'primary_gateways' requires 'server = true'", "primary_gateways"),
            (
                hasGateways && node.Server && node.PrimaryDatacenter == node.Datacenter,
                "'primary_gateways' should only be configured in a secondary datacenter",
                "primary_gateways"
            ),
        ];
        return rules.Where(static it => it.IsBroken).Select(static it => new ConfigProblem(it.Text, it.Key));
    }
}
