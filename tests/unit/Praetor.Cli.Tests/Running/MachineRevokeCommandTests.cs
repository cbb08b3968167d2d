using System.Net;
using Xunit;

namespace Praetor.Cli.Tests.Running;

/// <summary>Bug: a mistyped name revoked a running node, whose services then vanished without a finding.</summary>
public sealed class MachineRevokeCommandTests
{
    private const int Alive = 1;
    private const int Left = 3;
    private const int Failed = 4;

    [Theory]
    [InlineData("web")]
    [InlineData("Web")]
    public async Task Running_node_is_not_revoked(string member)
    {
        var run = await CliRun.RunAsync(["machine", "revoke", "web"], [ListMember(member, Alive)]);

        Assert.Equal(1, run.Exit);
        Assert.Contains("-force", run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    [Theory]
    [InlineData(Alive, "-force")]
    [InlineData(Left)]
    [InlineData(Failed)]
    public async Task Node_is_revoked_if_it_has_stopped_or_with_the_flag(int status, params string[] flags)
    {
        var run = await CliRun.RunAsync(
            ["machine", "revoke", .. flags, "web"],
            [
                ListMember("web", status),
                new("GET /v1/acl/tokens", HttpStatusCode.OK, "[]"),
                new("PUT /v1/agent/force-leave/web?prune=1", HttpStatusCode.OK, ""),
                new("PUT /v1/catalog/deregister", HttpStatusCode.OK, "true"),
            ]
        );

        Assert.Equal((0, ""), (run.Exit, run.Error));
        Assert.Empty(run.Agent.Missing);
    }

    private static Exchange ListMember(string name, int status) =>
        new("GET /v1/agent/members", HttpStatusCode.OK, $$"""[{"Name":"{{name}}","Status":{{status}}}]""");
}
