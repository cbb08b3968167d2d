using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Acl;

/// <summary>What the golden scenario <c>cli_acl</c> does not record.</summary>
public sealed class AclCommandTests
{
    private const string Id = "ab000000-0000-4000-8000-000000000001";

    private static readonly Dictionary<string, string> Stored = new()
    {
        ["token"] = """
            {"Policies":[{"Name":"old"}],"Roles":[{"Name":"team"}],"ServiceIdentities":[{"ServiceName":"web"}],
             "TemplatedPolicies":[{"TemplateName":"builtin/dns"}]}
            """,
        ["role"] = """{"Name":"stored","Description":"about","Policies":[{"Name":"old"}]}""",
        ["policy"] = """{"Description":"about","Rules":"acl","Datacenters":["dc1"]}""",
        ["binding-rule"] = """{"Selector":"a == b","BindType":"role"}""",
        ["auth-method"] = """{"Type":"kubernetes","MaxTokenTTL":"1h","Config":{"CACert":"pem","Host":"h"}}""",
    };

    [Theory]
    [InlineData("token", "-policy-name=new", "Policies:\n    - new\nRoles:\n    - team\n")]
    [InlineData("token", "-append-policy-name=new", "Policies:\n    - old\n    - new\n")]
    [InlineData("token", "-merge-roles -role-name=new", "- old\nRoles:\n    - team\n    - new\n")]
    [InlineData("token", "-append-service-identity=web:a,b", "Identities:\n   web (Datacenters: a, b)\nTemplated")]
    [InlineData(
        "token",
        "-append-templated-policy=t -var=name:n",
        "dns\n      Datacenters: all\n   t\n      Name: n\n"
    )]
    [InlineData("token", "-policy-name=new", "    - team\nTemplated")]
    [InlineData("token", "-policy-name=new -merge-service-identities", "Identities:\n   web (Datacenters: all)\n")]
    [InlineData("token", "-replace-templated-policy=t", "Templated Policies:\n   t\n      Datacenters: all\n\n")]
    [InlineData("role", "-policy-name=new", "stored\nDescription:  about\nPolicies:\n    - old\n    - new\n")]
    [InlineData("policy", "-description=", "Description:  \nDatacenters:  dc1\nRules:\nacl\n")]
    [InlineData("binding-rule", "-bind-name=n", "role\nBindName:     n\nSelector:     a == b\n")]
    [InlineData("auth-method", "-kubernetes-host=k", "1h0m0s\nConfig:\n{\n  \"CACert\": \"pem\",\n  \"Host\": \"k\"\n")]
    public async Task Update_preserves_the_same_fields_as_the_Consul_CLI(string kind, string flags, string expected)
    {
        var run = await StoreAsync($"acl {kind} update -{(kind == "auth-method" ? "name" : "id")}={Id} {flags}");

        Assert.Contains(expected, run.Output, StringComparison.Ordinal);
        Assert.Equal(
            flags.Contains("-merge-roles", StringComparison.Ordinal),
            run.Error.Contains("is deprecated", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData($"token update -accessor-id={Id} -policy-name=a -append-policy-name=b", "Cannot combine")]
    [InlineData("token create -templated-policy=t -var=nmae:web", "Malformed -var")]
    [InlineData("auth-method create -type=jwt -name=a -config={", "Error parsing JSON")]
    [InlineData("auth-method create -type=kubernetes -name=a", "Missing required '-kubernetes-host'")]
    [InlineData("token create -policy-name p -local true -expires-ttl 1h", "Should have no non-flag")]
    [InlineData("token create -policy-name p -local false", "Should have no non-flag")]
    [InlineData("token create -policy-name p -description is true", "Should have no non-flag")]
    [InlineData("token create -service-identity=web:a:b", "Malformed -service-identity")]
    [InlineData("role update -name=stored", "Cannot update a role without specifying the -id parameter")]
    [InlineData("role delete", "Must specify the -id or -name parameters")]
    [InlineData("binding-rule create -method=m -bind-type=", "Missing required '-bind-type' flag")]
    public async Task Wrong_flags_are_rejected(string line, string error)
    {
        var run = await StoreAsync("acl " + line);

        Assert.Equal(1, run.Exit);
        Assert.StartsWith(error, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-templated-policy=a -templated-policy=b", "Only the last -templated-policy is", "Policies:\n   b\n")]
    [InlineData("-templated-policy=t -var=name:a -var=name:b", "Only the last -var is", "Name: b\n")]
    [InlineData("-service-identity=web:", "is valid in no datacenter", "web (Datacenters: )")]
    public async Task Flags_that_are_probably_a_mistake_are_accepted_with_a_warning(
        string flags,
        string warning,
        string output
    )
    {
        var run = await StoreAsync("acl token create " + flags);

        Assert.Contains(warning, run.Error, StringComparison.Ordinal);
        Assert.Contains(output, run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""TemplatedPolicy "t" { Name = "web" }""", "t\n      Name: web\n      Datacenters: all\n")]
    [InlineData("""{"TemplatedPolicy":{"t":[{"Name":"a"},{"Name":"b"}]}}""", "all\n   t\n      Name: b\n")]
    [InlineData("""{"TemplatedPolicies":[{"TemplateName":"t","Datacenters":["a"]}]}""", "t\n      Datacenters: a\n")]
    [InlineData("""TemplatedPolicy "t" { Datacenter = "a" }""", "unexpected Datacenter\n")]
    public async Task Templated_policies_are_read_from_a_file(string content, string expected)
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, content, TestContext.Current.CancellationToken);
        var run = await StoreAsync($"acl token create -templated-policy-file={file}");
        File.Delete(file);

        Assert.Contains(expected, run.Output + run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("policy delete -id=a", "Error determining policy ID: Partial policy ID is not unique\n")]
    [InlineData("token create -policy-id=", "Error resolving policy ID : No such policy ID with prefix: \n")]
    public async Task An_ambiguous_or_empty_prefix_changes_nothing(string line, string error)
    {
        var run = await RunAsync(line, Ok("GET /v1/acl/policies", """[{"ID":"a1"},{"ID":"a2"}]"""));

        Assert.Equal((1, error), (run.Exit, run.Error));
    }

    [Fact]
    public async Task An_unknown_format_does_not_use_up_the_bootstrap() =>
        Assert.Equal("Unknown format: xml\n", (await RunAsync("bootstrap -format=xml")).Error);

    [Theory]
    [InlineData("bootstrap -", "PUT /v1/acl/bootstrap", """{"BootstrapSecret":"secret"}""")]
    [InlineData("set-agent-token recovery -", "PUT /v1/agent/token/agent_recovery", """{"Token":"secret"}""")]
    [InlineData("set-agent-token agent_recovery -", "PUT /v1/agent/token/agent_recovery", """{"Token":"secret"}""")]
    public async Task A_secret_is_read_from_standard_input(string line, string request, string sent) =>
        Assert.Equal(0, (await RunAsync(line, Ok(request, """{"ID":"secret"}""") with { Sent = sent })).Exit);

    [Theory]
    [InlineData("set-agent-token agent -")]
    [InlineData("set-agent-token agent @/dev/null")]
    [InlineData($"policy update -id={Id} -no-merge -rules -")]
    public async Task Empty_input_does_not_remove_what_is_stored(string line)
    {
        var run = await CliRun.RunAsync(["acl", .. line.Split(' ')], [], input: "\n");

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(1, run.Exit);
        Assert.Contains("The input is empty", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("true", 0)]
    [InlineData("false", 2)]
    public async Task Explain_names_the_rule_and_exits_with_the_decision(string allow, int exit)
    {
        var response =
            $$"""{"Allow":{{allow}},"Rules":[{"Rule":"key","Level":"read","Source":"policy","SourceName":"p","RoleName":"r","Decides":true}]}""";
        var run = await RunAsync(
            "explain -resource key:a:b",
            Ok("GET /v1/acl/explain?access=read&name=a%3Ab&resource=key", response)
        );

        Assert.Equal(exit, run.Exit);
        Assert.Contains("key: read, from policy \"p\" of role \"r\" (decides)\n", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_expanded_token_shows_the_rules_of_its_roles_and_their_identities()
    {
        const string Token = """
            {"Roles":[{"ID":"r"}],"Hash":"q80=","CreateTime":"2026-01-01T00:30:00.5+01:00","ExpandedPolicies":[{"ID":"p","Rules":"one\ntwo"}],
             "ExpandedRoles":[{"ID":"r","Policies":[{"ID":"p"}],"NodeIdentities":[{"NodeName":"n"}]}]}
            """;
        var run = await RunAsync(
            $"token read -expanded -meta -accessor-id={Id}",
            Ok($"GET /v1/acl/token/{Id}?expanded=true", Token),
            Ok("POST /v1/acl/templated-policy/preview/builtin%2Fnode", """{"Rules":"three"}""")
        );

        Assert.Matches(
            @"(?s)2025-12-31 23:30:00.5 \+0000 UTC\nHash: +abcd\n.*\nRoles:.*\n\t{5}one\n\t{5}two\n.*\n\t{5}three\n\n=== End",
            run.Output
        );
    }

    [Theory]
    [InlineData("-local true")]
    [InlineData("-local ")]
    public async Task Redundant_trailing_argument_is_accepted(string flags) =>
        Assert.Matches("Local: +true", (await StoreAsync($"acl token create -policy-name p {flags}")).Output);

    [Theory]
    [InlineData("create -name=p -rules=-")]
    [InlineData($"update -id={Id} -rules=")]
    public async Task A_policy_may_have_no_rules(string line) =>
        Assert.EndsWith("Rules:", (await StoreAsync($"acl policy {line}")).Output.TrimEnd(), StringComparison.Ordinal);

    [Fact]
    public async Task An_expanded_token_shows_the_datacenters_of_a_policy()
    {
        const string Token = """{"Policies":[{"ID":"p"}],"ExpandedPolicies":[{"ID":"p","Datacenters":["dc2"]}]}""";
        var run = await RunAsync(
            $"token read -expanded -accessor-id={Id}",
            Ok($"GET /v1/acl/token/{Id}?expanded=true", Token)
        );

        Assert.Contains("ID: p\n\t\tDatacenters: dc2\n", run.Output, StringComparison.Ordinal);
    }

    private static Exchange Ok(string request, string body) => new(request, HttpStatusCode.OK, body);

    private static async Task<CliRun> RunAsync(string line, params Exchange[] script)
    {
        var run = await CliRun.RunAsync(["acl", .. line.Split(' ')], script, input: "secret\n");
        Assert.Empty(run.Agent.Surprises.Concat(run.Agent.Missing));
        return run;
    }

    private static async Task<CliRun> StoreAsync(string line)
    {
        using var agent = new EchoingAgent(Stored[line.Split(' ')[1]]);
        return await CliRun.RunAsync(line.Split(' '), network: agent);
    }

    /// <summary>
    /// Responds to a read with the stored object and a write with its body, so that the output shows what was sent.
    /// </summary>
    private sealed class EchoingAgent(string stored) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = request.Content is { } sent ? await sent.ReadAsStringAsync(cancellationToken) : stored;
            return new HttpResponseMessage { Content = new StringContent(body) };
        }
    }
}
