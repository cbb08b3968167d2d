using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// The requests that an agent makes by itself, under the default policy deny: each has the intended token and no
/// stronger one.
/// </summary>
public sealed class AgentWorkTests(AgentWorkTests.GuardedAgent guarded) : IClassFixture<AgentWorkTests.GuardedAgent>
{
    private const string Management = TokenRequests.Management;

    private AgentProcess Agent => guarded.Agent;

    [Fact]
    public async Task Coordinate_is_sent_with_the_token_of_the_agent()
    {
        await Agent.UntilAsync(Management, "GET /v1/coordinate/nodes", static it => it.Has("alpha"));
    }

    [Fact]
    public async Task Exec_needs_the_permission_to_fire_its_event_and_is_reported_with_the_token_of_the_agent()
    {
        string[] others = ["agent:read:alpha", "session:write:alpha", "key:write:_rexec*"];
        await using var denied = Exec(await Agent.IssueAsync(others));
        await using var allowed = Exec(await Agent.IssueAsync([.. others, "event:write:_rexec"]));

        await PrintsAsync(denied, "403 (Permission denied)");
        await PrintsAsync(allowed, "alpha: finished with exit code 7");

        Program Exec(IssuedToken token) =>
            Program.Start(
                Repository.Binary,
                ["exec", $"-http-addr=127.0.0.1:{Agent.HttpPort}", $"-token={token.Secret}", "-wait=2m", "exit 7"]
            );

        static Task PrintsAsync(Program exec, string text) =>
            Eventually.HoldsAsync(
                $"exec prints {text}",
                () => Task.FromResult(exec.Output + exec.Errors),
                it => it.Contains(text, StringComparison.Ordinal)
            );
    }

    [Fact]
    public async Task Watch_sees_what_its_own_token_may_read()
    {
        var token = await Agent.IssueAsync("key:read:watched/open");
        await Agent.ManageAsync("PUT /v1/kv/watched/closed");
        await Agent.ManageAsync("PUT /v1/kv/watched/open");
        Agent.WriteConfig(
            "70-watches.json",
            TokenRequests.Json($"{{'watches':[{Watch("own", token.Secret)},{Watch("none", "")}]}}")
        );

        await Agent.ManageAsync("PUT /v1/agent/reload");

        var own = await SeenAsync("own");
        Assert.Contains("watched/open", own, StringComparison.Ordinal);
        Assert.DoesNotContain("watched/closed", own, StringComparison.Ordinal);
        Assert.DoesNotContain("watched", await SeenAsync("none"), StringComparison.Ordinal);

        static string Watch(string file, string secret) =>
            $"{{'type':'keyprefix','prefix':'watched/','token':'{secret}','args':['sh','-c','cat >{file}.part && mv {file}.part {file}']}}";

        async Task<string> SeenAsync(string file) =>
            await File.ReadAllTextAsync(
                await Eventually.HoldsAsync(
                    "the handler has run",
                    () => Task.FromResult(Path.Combine(Agent.DirectoryPath, file)),
                    File.Exists
                )
            );
    }

    [Theory]
    [InlineData("read", true)]
    [InlineData("deny", false)]
    public async Task Alias_check_sees_what_the_token_of_its_registration_may_read(string level, bool sees)
    {
        await Agent.ManageAsync(
            "PUT /v1/catalog/register",
            "{'Node':'ext','Address':'10.9.8.7','Service':{'Service':'db'},'Check':{'CheckID':'disk','ServiceID':'db','Status':'warning','Output':'classified'}}"
        );
        var token = await Agent.IssueAsync($"service:write:{level}", "node:read:ext", $"service:{level}:db");

        await Agent.SendAsync(
            token.Secret,
            "PUT /v1/agent/service/register",
            $"{{'Name':'{level}','Check':{{'AliasNode':'ext','AliasService':'db'}}}}"
        );

        var health = await Agent.UntilAsync(
            token.Secret,
            $"GET /v1/agent/health/service/id/{level}",
            static it => it.Has("\"Output\"") && !it.Has("\"Output\":\"\"")
        );
        Assert.Equal(sees, health.Has("classified"));
        Assert.Equal(sees ? "warning" : "critical", health["AggregatedStatus"]);
    }

    /// <summary>A server whose own token may do everything.</summary>
    public sealed class GuardedAgent : IAsyncLifetime
    {
        internal AgentProcess Agent { get; } =
            new(static _ =>
                TokenRequests.Json(
                    $$"""
                    {
                      'disable_remote_exec': false,
                      'acl': {
                        'enabled': true, 'default_policy': 'deny',
                        'tokens': { 'initial_management': '{{Management}}', 'agent': '{{Management}}' }
                      }
                    }
                    """
                )
            );

        public async ValueTask InitializeAsync()
        {
            await Agent.StartAsync();
            await Agent.UntilAsync(Management, "GET /v1/health/node/alpha", static it => it.Has("serfHealth"));
        }

        public ValueTask DisposeAsync() => Agent.DisposeAsync();
    }
}
