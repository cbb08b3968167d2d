using Envoy.Config.Endpoint.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Resources;

public sealed class LoadAssignmentTests
{
    /// <summary>Bug: a dead mesh gateway kept getting half of the calls.</summary>
    [Theory]
    [InlineData("passing critical warning", false, "Healthy Unhealthy Healthy")]
    [InlineData("critical critical", false, "Healthy Healthy")]
    [InlineData("passing critical", true, "Healthy Healthy")]
    public void Critical_mesh_gateway_gets_calls_only_if_no_gateway_is_known_to_be_healthy(
        string health,
        bool hasQueryFailed,
        string sent
    )
    {
        var assignment = new LoadAssignment("a", new MeshInstancesQuery("a", "dc2", ""))
        {
            Gateways = new MeshGatewaysQuery("dc2"),
            OnlyPassing = true,
        };
        var gateways = hasQueryFailed
            ? CreateState(health).Failed(assignment.Gateways, "no path")
            : CreateState(health);

        var state = RenderContext.Render(
            assignment,
            GivenNodes.AgentSettings,
            it => it is MeshGatewaysQuery ? gateways : CreateState("passing"),
            new()
        );

        var endpoints = ClusterLoadAssignment
            .Parser.ParseFrom(Assert.IsType<XdsResource>(state.Value).Message.Resource.Value)
            .Endpoints;
        Assert.Equal(sent, string.Join(' ', endpoints[0].LbEndpoints.Select(it => it.HealthStatus)));
    }

    private static NodeState CreateState(string health) =>
        new()
        {
            Value = new Instances(
                "a",
                "dc2",
                [
                    .. health
                        .Split(' ')
                        .Select(it => new Instance
                        {
                            Host = "10.0.0.1",
                            Port = 1,
                            Health = it,
                        }),
                ]
            ),
        };
}
