using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

/// <summary>Bug: an export without permission printed an empty list, and exited with 0.</summary>
public sealed class KvExportTests
{
    private const string Authorize = "POST /v1/internal/acl/authorize";
    private const string Allowed = """[{"Allow":true},{"Allow":false}]""";
    private const string Denied = """[{"Allow":false},{"Allow":true}]""";

    private static readonly Exchange Empty = new("GET /v1/kv/app/?recurse=", HttpStatusCode.NotFound, "") { Index = 1 };

    [Theory]
    [InlineData("", "no ACL token is set")]
    [InlineData("secret", "the ACL token lacks key:read on any key that starts with \"app/\"")]
    public async Task Export_fails_if_the_token_may_read_no_key(string token, string reason)
    {
        var run = await ExportAsync(token, new Exchange(Authorize, HttpStatusCode.OK, Denied));

        Assert.Equal((1, ""), (run.Exit, run.Output));
        Assert.Contains(reason, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, Allowed, "[]\n")]
    [InlineData(HttpStatusCode.Unauthorized, "ACL support disabled", "[]\n")]
    [InlineData(HttpStatusCode.Forbidden, "Access is restricted", "[]\n")]
    [InlineData(HttpStatusCode.InternalServerError, "No cluster leader", "")]
    public async Task Empty_export_succeeds_unless_the_agent_fails(HttpStatusCode status, string body, string output)
    {
        var run = await ExportAsync("", new Exchange(Authorize, status, body));

        Assert.Equal((output.Length > 0 ? 0 : 1, output), (run.Exit, run.Output));
    }

    /// <summary>With a token, Consul would have reported that it has removed entries.</summary>
    [Theory]
    [InlineData("", 1)]
    [InlineData("secret", 0)]
    public async Task Consul_is_asked_about_the_prefix_itself(string token, int exit)
    {
        var run = await ExportAsync(
            token,
            new Exchange(Authorize, HttpStatusCode.BadRequest, "Invalid access level for key resource: read-any"),
            new Exchange(Authorize, HttpStatusCode.OK, Denied)
        );

        Assert.Equal(exit, run.Exit);
    }

    private static async Task<CliRun> ExportAsync(string token, params Exchange[] questions)
    {
        var run = await CliRun.RunAsync(["kv", "export", $"-token={token}", "app/"], [Empty, .. questions]);
        Assert.Empty(run.Agent.Surprises.Concat(run.Agent.Missing));
        return run;
    }
}
