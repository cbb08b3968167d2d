using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Diagnosis;

public sealed class TopAndMembersTests
{
    private const string Accessor = "6b1d4f9e-0c52-4a7e-9d3b-0d9a6a3b2c11";

    [Theory]
    [InlineData(HttpStatusCode.OK, "shop", "")]
    [InlineData(
        HttpStatusCode.Forbidden,
        "",
        "The descriptions of the tokens are missing: the ACL token lacks acl:read\n"
    )]
    public async Task Top_describes_tokens_if_it_may_and_names_silent_servers(
        HttpStatusCode status,
        string description,
        string error
    )
    {
        const string Agents = $$"""
            [
              {"Node": "s1", "Clients": [{"AccessorID": "{{Accessor}}", "Address": "192.0.2.7", "RequestsPerSecond": 130}]},
              {"Node": "s2", "Error": "it runs Praetor 1.0 or Consul"}
            ]
            """;

        var run = await CliRun.RunAsync(
            ["top"],
            [
                new("GET /v1/praetor/load/clients", HttpStatusCode.OK, Agents),
                new($"GET /v1/acl/token/{Accessor}", status, """{"Description": "shop"}"""),
            ]
        );

        Assert.Equal(
            (0, $"{error}The server s2 is not reporting: it runs Praetor 1.0 or Consul\n"),
            (run.Exit, run.Error)
        );
        Assert.Matches($"\ns1 +130.0 +0.0 +0 +192.0.2.7 +{Accessor} +{description}\n$", run.Output);
    }

    [Theory]
    [InlineData(true, "Segment +Version\n.*<default> +praetor-1.1.0\n.*<default> +consul-1.16.4\n$")]
    [InlineData(false, "Segment\n.*<default>\n.*<default>\n$")]
    public async Task Members_shows_the_versions_only_on_a_terminal(bool isTerminal, string pattern)
    {
        const string Members = """
            [{"Name": "a", "Tags": {"build": "1.20.0:cv1:praetor-1.1.0"}}, {"Name": "b", "Tags": {"build": "1.16.4:f8cda0a9"}}]
            """;

        var run = await CliRun.RunAsync(
            ["members"],
            [new("GET /v1/agent/members?segment=_all", HttpStatusCode.OK, Members)],
            isOutputTerminal: isTerminal
        );

        Assert.Matches(pattern, run.Output);
    }
}
