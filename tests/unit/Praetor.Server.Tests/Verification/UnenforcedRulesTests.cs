using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Server.Tests.Running;
using Xunit;
using static Praetor.Server.Tests.Running.MeshCalls;

namespace Praetor.Server.Tests.Verification;

/// <summary>Bug: the downgrade check was clean although the way back to Consul opened access.</summary>
public sealed class UnenforcedRulesTests
{
    private const string DenyAll = "'Sources':[{'Name':'*','Action':'deny'}]";
    private const string Jwt = "'JWT':{'Providers':[{'Name':'okta'}]},'Sources':[{'Name':'web','Action':'allow'}]";

    [Theory]
    [InlineData("deny", DenyAll, "^\"\\*\" => \"db\": precedence over the allow intention \"eve\"")]
    [InlineData("allow", DenyAll, "^$")]
    [InlineData("deny", "'Sources':[{'Name':'*','Action':'deny'},{'Name':'eve','Action':'deny'}]", "^$")]
    [InlineData(
        "deny",
        "'Sources':[{'Name':'web','Permissions':[{'Action':'deny','HTTP':{'PathPrefix':'/admin'}}]}]",
        "\"db\": a path rule"
    )]
    [InlineData("allow", Jwt, "\"db\": a JWT requirement")]
    [InlineData("deny", Jwt, "^$")]
    public async Task Intention_is_reported_if_Consul_would_not_enforce_it(
        string policy,
        string fields,
        string pattern
    ) =>
        Assert.Matches(
            pattern,
            await ReportAsync(
                (policy, ""),
                Entry("service-defaults", "db", "'Protocol':'http'"),
                Entry("jwt-provider", "okta", "'JSONWebKeySet':{'Local':{'Filename':'/keys'}}"),
                Entry("service-intentions", "*", "'Sources':[{'Name':'eve','Action':'allow'}]"),
                Entry("service-intentions", "db", fields)
            )
        );

    [Theory]
    [InlineData("deny", "^default_intention_policy: the default deny")]
    [InlineData("allow", "^$")]
    public async Task Default_for_intentions_is_reported_if_it_differs_from_that_of_ACLs(
        string policy,
        string pattern
    ) => Assert.Matches(pattern, await ReportAsync(("allow", policy)));

    [Fact]
    public async Task TLS_version_of_an_API_gateway_is_reported()
    {
        const string Listeners =
            "'Listeners':[{'Name':'l','Port':443,'Protocol':'http','TLS':{'MinVersion':'TLSv1_3'}}]";

        Assert.Matches(
            "^edge: TLS versions",
            await ReportAsync(("allow", ""), Entry("api-gateway", "edge", Listeners))
        );
    }

    [Theory]
    [InlineData("1.21.5", "^default_intention_policy: .*\n.*a path rule")]
    [InlineData("1.22.0", "^$")]
    public async Task Rule_is_not_reported_for_a_release_that_enforces_it(string release, string pattern) =>
        Assert.Matches(
            pattern,
            await ReportAsync(
                release,
                ("allow", "deny"),
                Entry("service-defaults", "db", "'Protocol':'http'"),
                Entry(
                    "service-intentions",
                    "db",
                    "'Sources':[{'Name':'web','Permissions':[{'Action':'deny','HTTP':{'PathPrefix':'/admin'}}]}]"
                )
            )
        );

    private static Task<string> ReportAsync((string Acl, string Intentions) policy, params ConfigEntry[] entries) =>
        ReportAsync(release: "", policy, entries);

    private static async Task<string> ReportAsync(
        string release,
        (string Acl, string Intentions) policy,
        params ConfigEntry[] entries
    )
    {
        var acl = RunningServer.Settings.Acl with
        {
            DefaultPolicy = policy.Acl,
            DefaultIntentionPolicy = policy.Intentions,
        };
        await using var server = await RunningServer.StartAsync(RunningServer.WithMesh with { Acl = acl });
        await server.AwaitFirstRoundAsync("");
        foreach (var entry in entries)
        {
            Assert.Null(await server.TryWriteAsync(entry, ""));
        }

        var rules =
            (await server.CallAsync(VerificationMethods.DowngradeReport, new() { ConsulRelease = release })).Obstacles
            ?? [];
        Assert.All(rules, static it => Assert.True(it.Unenforced));
        return string.Join('\n', rules.Select(static it => $"{it.Name}: {it.Uses}"));
    }
}
