using Xunit;

namespace Praetor.Tests.Migration;

/// <summary>Bug: the command reported nothing for records that Praetor then rejected beside the Consul servers.</summary>
public sealed class FeatureFindingsTests : IDisposable
{
    private const string SessionCheck =
        """[{"Node":"s1","Checks":[{"CheckID":"lock","Type":"session","Definition":{"SessionName":"esm"}}]}]""";
    private const string DnsTemplate = """ "TemplatedPolicies":[{"TemplateName":"builtin/dns"}] """;

    private readonly PreparedConsul _consul = new();

    public void Dispose() => _consul.Dispose();

    [Fact]
    public async Task Session_check_is_reported_while_any_server_runs_a_release_before_1_22()
    {
        _consul.WithMembers(("a", "consul", "1.22.0:"), ("b", "consul", "1.21.5:"));
        _consul.With("/v1/internal/ui/nodes", SessionCheck);

        (await _consul.CheckAsync()).AssertOnly("would-break", "check \"lock\" on node \"s1\"", "uses SessionName");
        Assert.Contains("Upgrade Consul to 1.22 first", (await _consul.RunAsync()).Output, StringComparison.Ordinal);
    }

    /// <summary>Bug: Consul 1.19.2 drops the name, and a Praetor follower then gave a held lock away.</summary>
    [Theory]
    [InlineData("1.19.2:", 1)]
    [InlineData("1.22.0:", 0)]
    public async Task Session_check_without_a_name_is_reported_before_1_22(string build, int count)
    {
        _consul.WithMembers(("a", "consul", build));
        _consul.With("/v1/internal/ui/nodes", SessionCheck.Replace("esm", "", StringComparison.Ordinal));

        Assert.Equal(count, (await _consul.CheckAsync()).Findings.Count);
    }

    [Fact]
    public async Task Templated_policy_is_reported_before_1_19_2()
    {
        _consul.WithMembers(("a", "consul", "1.18.2:")).WithAcls().WithTokenFields("dns", DnsTemplate);

        (await _consul.CheckAsync()).AssertOnly("would-break", "token id-dns", "uses TemplatedPolicies");
    }

    [Fact]
    public async Task Features_and_path_rules_of_1_22_are_not_reported()
    {
        _consul.WithMembers(("a", "consul", "1.22.1:")).WithAcls().WithTokenFields("dns", DnsTemplate);
        _consul.With("/v1/internal/ui/nodes", SessionCheck);
        _consul.WithEntry("service-defaults", "db", """ "Protocol":"http","MaxRequestHeadersKB":96 """);
        _consul.WithIntentions(("web", "db", """ "Permissions":[{"Action":"deny","HTTP":{"PathPrefix":"/admin"}}] """));

        Assert.Empty((await _consul.CheckAsync()).Findings);
    }
}
