using Xunit;

namespace Praetor.Tests.Migration;

/// <summary>
/// The output and the exit code, the versions, and what happens when the command cannot see everything.
/// </summary>
public sealed class MigrateCheckCommandTests : IDisposable
{
    private readonly PreparedConsul _consul = new();

    public void Dispose() => _consul.Dispose();

    [Fact]
    public async Task Plain_cluster_has_no_findings_and_the_report_names_what_was_not_seen()
    {
        var (exit, output, _) = await _consul.RunAsync();

        Assert.Equal(0, exit);
        Assert.Contains("  - Dashboards and alerts (metrics.md): ", output, StringComparison.Ordinal);
        Assert.Contains("No configuration files were checked.", output, StringComparison.Ordinal);
        Assert.EndsWith("Would break: 0. Behaves differently: 0. Not checked: 0.\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Management_token_gives_a_complete_check() =>
        (await _consul.WithAcls().CheckAsync()).AssertClean();

    [Theory]
    [InlineData("consul", "1.8.19:abc", "behaves-differently", "server \"n\"", "no way back to Consul 1.8.19")]
    [InlineData("node", "1.8.19:abc", "behaves-differently", "client agent \"n\"", "also an upgrade")]
    [InlineData("consul", "1.9.0:abc", "behaves-differently", "server \"n\"", "also an upgrade")]
    [InlineData("consul", "1.23.0dev:", "not-checked", "server \"n\"", "releases up to 1.22")]
    [InlineData("consul", "1.16.4+ent:abc", "would-break", "server \"n\"", "Consul Enterprise")]
    [InlineData("consul", "", "not-checked", "server \"n\"", "no version")]
    public async Task Agent_of_another_version_is_reported(
        string role,
        string build,
        string severity,
        string subject,
        string reason
    )
    {
        _consul.WithMembers(
            ("n", role, build),
            ("same", "consul", "1.16.0:abc"),
            ("moved", "consul", "1.20.0:praetor-0.1.0")
        );

        (await _consul.CheckAsync()).AssertOnly(severity, subject, reason);
    }

    [Fact]
    public async Task Text_prints_a_common_reason_once_and_no_control_characters()
    {
        _consul.WithMembers(("a", "node", "1.15.0:"), ("b\\u001b[2J", "node", "1.15.0:"));

        var (_, output, _) = await _consul.RunAsync();

        Assert.Matches(
            "^BEHAVES DIFFERENTLY: client agent \"a\"\nBEHAVES DIFFERENTLY: client agent \"b.*\"\n  Reason: .*\n  Remedy: .*\n\nThis command cannot check",
            output
        );
        Assert.DoesNotContain('\e', output);
    }

    [Theory]
    [InlineData("/v1/connect/ca/configuration", 403, "Permission denied", "the CA configuration", "status 403")]
    [InlineData("/v1/internal/ui/nodes", 500, "No cluster leader", "service registrations", "No cluster leader")]
    [InlineData("/v1/connect/intentions", 200, """[{"FieldOfNewerConsul":1}]""", "intentions", "cannot decode")]
    [InlineData("/v1/internal/ui/nodes", 200, "{}", "service registrations", "cannot decode")]
    public async Task Request_that_fails_makes_the_check_incomplete(
        string path,
        int status,
        string body,
        string subject,
        string reason
    ) => (await _consul.With(path, body, status).CheckAsync()).AssertOnly("not-checked", subject, reason);

    [Fact]
    public async Task Filtered_list_makes_the_check_incomplete()
    {
        _consul.WithAcls().With("/v1/config/service-router", "[]", isFiltered: true);

        (await _consul.CheckAsync()).AssertOnly(
            "not-checked",
            "config entries of the kind service-router",
            "removed results"
        );
    }

    [Fact]
    public async Task List_that_Consul_filters_silently_makes_the_check_incomplete()
    {
        _consul.WithAcls(
            """
            acl = "read"
            operator = "write"
            node_prefix "" { policy = "read" }
            service_prefix "" { policy = "read" }
            service "vault" { policy = "deny" }
            """
        );

        var result = await _consul.CheckAsync();

        Assert.Equal(2, result.Exit);
        Assert.Equal(
            ["services and their config entries", "prepared queries", "intentions"],
            result.Findings.Select(static it => it.Subject)
        );
    }

    [Fact]
    public async Task ACLs_on_the_servers_count_although_the_agent_has_them_disabled()
    {
        _consul.With(
            "/v1/agent/members",
            """[{"Name":"s1","Tags":{"acls":"1","build":"1.16.4:","role":"consul"},"Status":1}]"""
        );

        var result = await _consul.CheckAsync();

        Assert.Equal(2, result.Exit);
        Assert.Contains(
            result.Findings,
            static it => it.Reason.Contains("may be incomplete", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Disabled_service_mesh_has_no_CA_to_check()
    {
        _consul.With("/v1/connect/ca/configuration", "Connect must be enabled in order to use this endpoint", 500);

        (await _consul.CheckAsync()).AssertClean();
    }

    [Fact]
    public async Task Something_that_would_break_decides_the_exit_code_of_an_incomplete_check()
    {
        _consul.WithCA("aws-pca", "{}").With("/v1/agent/self", "Permission denied", 403);

        var result = await _consul.CheckAsync();

        Assert.Equal(3, result.Exit);
        Assert.Equal(["would-break", "not-checked"], result.Findings.Select(static it => it.Severity));
    }

    [Theory]
    [InlineData(403, "ACL not found", "ACL not found")]
    [InlineData(200, "<html>", "not a list of members")]
    public async Task Unknown_token_or_another_program_is_a_failure_to_run(int status, string body, string expected)
    {
        var (exit, output, error) = await _consul.With("/v1/agent/members", body, status).RunAsync();

        Assert.Equal((1, ""), (exit, output));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/missing", "Error reading the configuration in /missing")]
    [InlineData("-token=" + PreparedConsul.Secret, "Put all options before")]
    public async Task Wrong_path_is_a_failure_to_run(string argument, string expected)
    {
        _consul.Host.With("/etc/a.hcl", "");

        var (exit, output, error) = await _consul.RunAsync("/etc", argument);

        Assert.Equal((1, ""), (exit, output));
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Number_of_requests_does_not_depend_on_the_number_of_services()
    {
        await _consul.WithAcls().CheckAsync();
        var forNone = _consul.Requests.Count;
        _consul.Requests.Clear();
        _consul.WithServices(
            Enumerable
                .Range(0, 5000)
                .Select(static it => ("connect-proxy", $"s{it}-proxy", $$"""{"DestinationServiceName":"s{{it}}"}"""))
        );

        (await _consul.CheckAsync()).AssertClean();

        Assert.Equal(forNone, _consul.Requests.Count);
    }
}
