using Praetor.Agent.Registration;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>The expected defaults were observed with Consul 1.16.4.</summary>
public sealed class SidecarDefaultsTests
{
    private static readonly ServiceDefinition Web = new()
    {
        Name = "web",
        Port = 80,
        Address = "10.9.0.2",
    };

    [Theory]
    [InlineData("", "10.9.0.2")]
    [InlineData("10.9.0.3", "10.9.0.3")]
    public void Sidecar_and_its_check_inherit_the_address(string own, string expected)
    {
        var sidecar = Sidecars.BuildDefinition(Web, new() { Address = own }, 21000);

        Assert.Equal(expected, sidecar.Address);
        Assert.Equal($"{expected}:21000", sidecar.Checks?[0].Tcp);
        Assert.Equal("127.0.0.1", sidecar.Proxy?.LocalServiceAddress);
    }

    /// <summary>Bug: the check passed on 127.0.0.1 while no other proxy could connect.</summary>
    [Theory]
    [InlineData(false, "", "127.0.0.1:21000")]
    [InlineData(true, "", "[::1]:21000")]
    [InlineData(true, "10.9.0.2", "10.9.0.2:21000")]
    public void Check_dials_the_address_family_on_which_other_proxies_connect(
        bool isIPv6Node,
        string address,
        string expected
    )
    {
        var sidecar = Sidecars.BuildDefinition(Web with { Address = address }, new(), 21000, isIPv6Node);

        Assert.Equal(expected, sidecar.Checks?[0].Tcp);
        Assert.Equal("127.0.0.1", sidecar.Proxy?.LocalServiceAddress);
    }

    [Fact]
    public void Sidecar_forwards_to_the_socket_of_its_service()
    {
        var proxy = Sidecars.BuildDefinition(new() { Name = "web", SocketPath = "/run/web" }, new(), 21000).Proxy;

        Assert.Equal(("/run/web", ""), (proxy?.LocalServiceSocketPath, proxy?.LocalServiceAddress));
    }

    [Theory]
    [InlineData(-1, 1)]
    [InlineData(0, 1)]
    [InlineData(7, 7)]
    public void Passing_weight_is_at_least_1(int registered, int expected)
    {
        var sidecar = Sidecars.BuildDefinition(
            Web,
            new()
            {
                Weights = new() { Passing = registered, Warning = 4 },
            },
            21000
        );

        Assert.Equal(new() { Passing = expected, Warning = 4 }, sidecar.Weights);
    }

    /// <summary>Bug: the mesh sent equal shares to instances with the weights 9 and 1. Consul does that too.</summary>
    [Fact]
    public void Sidecar_inherits_the_weights_unless_it_has_its_own()
    {
        var owner = Web with
        {
            Weights = new() { Passing = 9, Warning = 2 },
        };
        var own = new ServiceDefinition
        {
            Weights = new() { Passing = 1, Warning = 1 },
        };

        Assert.Equal(owner.Weights, Sidecars.BuildDefinition(owner, new(), 21000).Weights);
        Assert.Equal(own.Weights, Sidecars.BuildDefinition(owner, own, 21000).Weights);
    }

    [Fact]
    public void Empty_tags_and_metadata_are_inherited_but_the_tag_override_is_not()
    {
        var owner = Web with
        {
            Tags = ["v1"],
            Meta = new SortedList<string, string> { ["v"] = "1" },
            EnableTagOverride = true,
        };

        var sidecar = Sidecars.BuildDefinition(
            owner,
            new() { Tags = [], Meta = new SortedList<string, string>() },
            21000
        );

        Assert.Equal((owner.Tags, owner.Meta), (sidecar.Tags, sidecar.Meta));
        Assert.False(Sidecars.BuildDefinition(owner, new(), 21000).EnableTagOverride);
    }
}
