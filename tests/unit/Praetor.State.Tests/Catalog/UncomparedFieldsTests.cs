using Praetor.Model.Catalog;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.State.Tests.Catalog;

/// <summary>Bug: a changed check interval gave Praetor servers another ModifyIndex than Consul servers.</summary>
public sealed class UncomparedFieldsTests
{
    [Theory]
    [InlineData("0 auto here", 2)]
    [InlineData("1 auto 0", 3)]
    public void Fields_that_Consul_ignores_count_as_changes_only_above_version_0(string version, ulong modifyIndex)
    {
        var state = new StateStoreTesting();
        var service = new NodeService { ID = "web", Service = "web" };
        var check = new HealthCheck { CheckID = "c" };
        var first = new RegisterRequest
        {
            Node = "n",
            Service = service,
            Check = check,
        };
        var second = first with
        {
            Locality = new() { Region = "east" },
            Service = service with
            {
                SocketPath = "web.sock",
                Locality = new() { Region = "east" },
            },
            Check = check with { Type = "tcp", Interval = "9s", Timeout = "2s", ExposedPort = 5 },
        };

        state.Apply(it => it.SetSystemMetadata(new() { Key = VersionRecord.MetadataKey, Value = version }));
        state.Apply(it => it.EnsureRegistration(first));
        state.Apply(it => it.EnsureRegistration(second));

        Assert.Equal(modifyIndex, state.Now.FindNodeByName("n", peer: "")?.ModifyIndex);
        Assert.Equal(modifyIndex, state.Now.FindService("n", "web", peer: "")?.ModifyIndex);
        Assert.Equal(modifyIndex, state.Now.FindCheck("n", "c", peer: "")?.ModifyIndex);
    }
}
