using System.Text;
using Praetor.Registrator.Containers;
using Xunit;

namespace Praetor.Registrator.Tests;

/// <summary>
/// Bug: each container of a Podman pod was registered with the pod's address and the host's port. The pod here
/// publishes its port 80 as 8080, which Podman reports for each of its containers.
/// </summary>
public sealed class SharedNetworkTests
{
    [Theory]
    [InlineData("-ip=192.0.2.77", "192.0.2.77:8080")]
    [InlineData("-internal=false", "192.0.2.10:8080")]
    [InlineData("-internal", "10.88.0.2:80")]
    public void Address_and_port_of_a_pod_belong_together(string flag, string endpoint)
    {
        var scene = new Scene(flag);
        scene.Run(Inspect("950fd7c3edc1-infra", "bridge", exposesPort: true));
        scene.Run(Inspect("web", "container:950fd7c3edc1-infra", exposesPort: true));
        scene.Run(Inspect("logger", "container:950fd7c3edc1-infra", exposesPort: false));

        Assert.Equal("+dock-1:web:80", scene.Round());
        Assert.Equal([endpoint], scene.Services.Values.Select(static it => $"{it.Address}:{it.Port}"));
    }

    [Theory]
    [InlineData("SERVICE_NAME=web", true)]
    [InlineData("SERVICE_NAME=web", false)]
    [InlineData("SERVICE_80_NAME=web", false)]
    public void Container_that_names_the_service_gets_the_port(string variable, bool exposesPort)
    {
        var scene = new Scene();
        scene.Run(Inspect("holder", "bridge", exposesPort: true));
        scene.Run(Inspect("web", "container:holder", exposesPort, variable));
        scene.Run(Inspect("logger", "container:holder", exposesPort: true));

        Assert.Equal("+dock-1:web:80", scene.Round());
    }

    [Fact]
    public void Ordinary_container_keeps_its_port_when_another_joins_its_network()
    {
        var scene = new Scene();
        scene.Run(Inspect("web", "bridge", exposesPort: false));
        scene.Run(Inspect("debugger", "container:web", exposesPort: false));

        Assert.Equal("+dock-1:web:80", scene.Round());
    }

    [Fact]
    public void Container_without_ports_is_logged()
    {
        var scene = new Scene();
        scene.Run(Inspect("job", "bridge", exposesPort: false) with { Ports = [] });

        Assert.Equal("", scene.Round());
        Assert.Equal(["ignored: job no published ports"], scene.Notes);
    }

    [Fact]
    public void Swarm_task_is_not_registered_in_the_ingress_network()
    {
        var task = EngineJson.Parse(
            """{"NetworkSettings":{"Networks":{"ingress":{"IPAddress":"10.0.0.5"},"shop":{"IPAddress":"10.0.1.5"}}}}"""u8.ToArray()
        );

        Assert.Equal("10.0.1.5", Container.FromInspection(task).Addresses[0].Address);
    }

    private static Container Inspect(string name, string mode, bool exposesPort, string variable = "A=b") =>
        Container.FromInspection(
            EngineJson.Parse(
                Encoding.UTF8.GetBytes(
                    $$"""
                    {
                      "Id": "{{name}}", "Name": "/{{name}}", "State": { "Running": true },
                      "HostConfig": { "NetworkMode": "{{mode}}" },
                      "Config": {
                        "Image": "image", "Env": ["{{variable}}"],
                        "ExposedPorts": { {{(exposesPort ? "\"80/tcp\": {}" : "")}} }
                      },
                      "NetworkSettings": {
                        "Ports": { "80/tcp": [{ "HostIp": "0.0.0.0", "HostPort": "8080" }] },
                        "Networks": { "podman": { "IPAddress": "10.88.0.2" } }
                      }
                    }
                    """
                )
            )
        );
}
