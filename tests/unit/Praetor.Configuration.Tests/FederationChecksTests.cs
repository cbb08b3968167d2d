using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class FederationChecksTests
{
    private const string Key = "connect.enable_mesh_gateway_wan_federation";
    private const string On = "connect { enable_mesh_gateway_wan_federation = true }";

    [Theory]
    [InlineData($"server = true, {On}", "")]
    [InlineData($"server = true, primary_datacenter = \"a\", primary_gateways = [\"g:443\"], {On}", "")]
    [InlineData(
        "server = true, connect { enabled = false, enable_mesh_gateway_wan_federation = true }",
        $"'{Key}=true' requires 'connect.enabled=true'"
    )]
    [InlineData(On, $"'{Key} = true' requires 'server = true'")]
    [InlineData(
        $"server = true, node_name = \"a/b\", {On}",
        $"'{Key} = true' requires that 'node_name' not contain '/' characters"
    )]
    [InlineData(
        $"server = true, retry_join_wan = [\"a\"], {On}",
        $"'retry_join_wan' is incompatible with '{Key} = true'"
    )]
    [InlineData("primary_gateways = [\"g\"]", "'primary_gateways' requires 'server = true'")]
    [InlineData(
        "server = true, primary_gateways = [\"g\"]",
        "'primary_gateways' should only be configured in a secondary datacenter"
    )]
    public void Settings_of_the_federation_through_gateways_are_checked_as_in_Consul(string text, string error) =>
        Assert.Equal(error, new ScriptedMachine().Load("-data-dir", "/d", "-hcl", text).ErrorText);
}
