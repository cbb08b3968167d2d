using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Migration;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Tests.Migration;

/// <summary>
/// Responds like a Consul 1.16.4 server without services or ACLs, until a test replaces a response. The shapes are
/// those of tests/recordings/golden. Every secret in a response or a file contains <see cref="Secret"/>, and each run
/// checks that none is printed.
/// </summary>
internal sealed class PreparedConsul : HttpMessageHandler
{
    public const string Secret = "s3cr3t";

    private readonly Dictionary<string, (int Status, string Body, bool IsFiltered)> _responses = [];
    private readonly List<string> _tokens = [];
    private readonly List<string> _policies = [];

    public PreparedConsul()
    {
        WithMembers(("s1", "consul", "1.16.4:"));
        WithAgent("allow");
        With("/v1/acl/token/self", "ACL support disabled", 401);
        With("/v1/config/sameness-group", "invalid config entry kind: sameness-group", 500);
        With("/v1/config/file-system-certificate", "invalid config entry kind: file-system-certificate", 500);
        WithCA("consul", """{"IntermediateCertTTL":"8760h","LeafCertTTL":"72h","RootCertTTL":"87600h"}""");
    }

    public ScriptedMachine Host { get; } = new();

    public List<string> Requests { get; } = [];

    public PreparedConsul With(string path, string body, int status = 200, bool isFiltered = false)
    {
        _responses[path] = (status, body, isFiltered);
        return this;
    }

    public PreparedConsul WithMembers(params (string Name, string Role, string Build)[] members) =>
        With(
            "/v1/agent/members",
            FormatList(
                members.Select(static it =>
                    $$"""{"Name":"{{it.Name}}","Addr":"10.0.0.1","Port":8301,"Tags":{"acls":"0","build":"{{it.Build}}","dc":"dc1","role":"{{it.Role}}"},"Status":1,"ProtocolCur":2}"""
                )
            )
        );

    public PreparedConsul WithAgent(string defaultPolicy, string retryJoin = "[]") =>
        With(
            "/v1/agent/self",
            $$$"""{"Config":{"NodeName":"s1"},"DebugConfig":{"ACLResolverSettings":{"ACLDefaultPolicy":"{{{defaultPolicy}}}"},"RetryJoinLAN":{{{retryJoin}}},"RetryJoinWAN":[]}}"""
        );

    public PreparedConsul WithCA(string provider, string config) =>
        With(
            "/v1/connect/ca/configuration",
            $$"""{"Provider":"{{provider}}","Config":{{config}},"State":null,"ForceWithoutCrossSigning":false,"CreateIndex":5,"ModifyIndex":9}"""
        );

    /// <summary>
    /// Turns on ACLs with the default policy <c>deny</c>. The command runs with a token that has these rules.
    /// </summary>
    public PreparedConsul WithAcls(
        string ownRules =
            """
                acl = "write"
                operator = "write"
                query_prefix "" { policy = "write" }
                node_prefix "" { policy = "write" }
                service_prefix "" { policy = "write" }
                """
    ) => WithAgent("deny").WithToken("own", ownRules).With("/v1/acl/token/self", _tokens[0]);

    /// <summary>Adds a token with one policy of the same name. Its accessor ID is <c>id-NAME</c>.</summary>
    public PreparedConsul WithToken(string name, string rules) =>
        WithPolicy(name, rules).WithTokenFields(name, $$""" "Policies":[{"ID":"{{name}}","Name":"{{name}}"}] """);

    public PreparedConsul WithTokenFields(string name, string fields)
    {
        _tokens.Add(
            $$"""{"AccessorID":"id-{{name}}","SecretID":"{{Secret}}-{{name}}","Description":"",{{fields}},"Local":false,"CreateTime":"2026-11-25T17:36:50.654008308Z","Hash":"AA==","CreateIndex":6,"ModifyIndex":6}"""
        );
        return With("/v1/acl/tokens", FormatList(_tokens));
    }

    public PreparedConsul WithPolicy(string name, string rules)
    {
        _policies.Add($$"""{"ID":"{{name}}","Name":"{{name}}","Description":"","Datacenters":null,"Hash":"AA=="}""");
        return With("/v1/acl/policies", FormatList(_policies))
            .With(
                $"/v1/acl/policy/{name}",
                $$"""{"ID":"{{name}}","Name":"{{name}}","Description":"","Rules":{{JsonValue.Create(rules).ToJsonString()}},"Hash":"AA==","CreateIndex":4,"ModifyIndex":4}"""
            );
    }

    /// <param name="services">For each instance, the kind, the name and the JSON of <c>Proxy</c>.</param>
    public PreparedConsul WithServices(params IEnumerable<(string Kind, string Name, string Proxy)> services)
    {
        var instances = services.Select(static it =>
            $$"""{"Kind":"{{it.Kind}}","ID":"{{it.Name}}","Service":"{{it.Name}}","Tags":null,"Port":21001,"Proxy":{{it.Proxy}},"Connect":{},"PeerName":""}"""
        );
        return With("/v1/internal/ui/nodes", $$"""[{"Node":"s1","Services":{{FormatList(instances)}},"Checks":[]}]""");
    }

    /// <param name="fields">The JSON members of the only config entry of this kind, without its kind and name.</param>
    public PreparedConsul WithEntry(string kind, string name, string fields) =>
        With(
            $"/v1/config/{kind}",
            $$"""[{"Kind":"{{kind}}","Name":"{{name}}",{{fields}},"CreateIndex":20,"ModifyIndex":20}]"""
        );

    /// <param name="intentions">For each intention, its source, its destination and its other JSON members.</param>
    public PreparedConsul WithIntentions(params (string Source, string Destination, string Fields)[] intentions) =>
        With(
            "/v1/connect/intentions",
            FormatList(
                intentions.Select(static it =>
                    $$"""{"SourceNS":"default","SourceName":"{{it.Source}}","DestinationNS":"default","DestinationName":"{{it.Destination}}","SourceType":"consul",{{it.Fields}},"Precedence":{{(it.Destination == "*" ? 6 : 9) - (it.Source == "*" ? 1 : 0)}},"CreateIndex":20,"ModifyIndex":20}"""
                )
            )
        );

    /// <summary>Runs the command with JSON output.</summary>
    public async Task<CheckResult> CheckAsync(params string[] arguments)
    {
        var (exit, output, error) = await RunAsync(["-format=json", .. arguments]);
        Assert.Equal("", error);
        using var json = JsonDocument.Parse(output);
        return new CheckResult(
            exit,
            [
                .. from finding in json.RootElement.GetProperty("Findings").EnumerateArray()
                select new PrintedFinding(
                    finding.GetProperty("Severity").ToString(),
                    finding.GetProperty("Subject").ToString(),
                    finding.GetProperty("Reason").ToString(),
                    finding.GetProperty("Remedy").ToString()
                ),
            ]
        );
    }

    public async Task<(int Exit, string Output, string Error)> RunAsync(params string[] arguments)
    {
        using var output = new MemoryStream();
        using var error = new MemoryStream();
        var context = new CommandContext
        {
            Output = new CommandOutput(output),
            Error = new CommandOutput(error),
            Input = Stream.Null,
            Environment = static name => name == "CONSUL_HTTP_TOKEN" ? Secret : null,
            Program = "/usr/bin/praetor",
            Clock = TimeProvider.System,
            OnEndSignal = static _ => throw new NotSupportedException(),
            SyncFile = static _ => throw new NotSupportedException(),
            CreateBackupStore = static _ => throw new NotSupportedException(),
            CreateAwsBearerToken = static (_, _) => throw new NotSupportedException(),
            HandOver = static (_, _) => throw new NotSupportedException(),
            ExpandAddress = static _ => throw new NotSupportedException(),
            Network = this,
        };

        var exit = await new MigrateCheckCommand(Host, Host).RunAsync(
            context,
            arguments,
            TestContext.Current.CancellationToken
        );

        var printed = (
            Output: Encoding.UTF8.GetString(output.ToArray()),
            Error: Encoding.UTF8.GetString(error.ToArray())
        );
        Assert.DoesNotContain(Secret, printed.Output + printed.Error, StringComparison.Ordinal);
        return (exit, printed.Output, printed.Error);
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        Assert.Equal(HttpMethod.Get, request.Method);
        var path = request.RequestUri?.PathAndQuery ?? "";
        Requests.Add(path);
        var (status, body, isFiltered) = _responses.GetValueOrDefault(path, (200, "[]", false));
        var response = new HttpResponseMessage((HttpStatusCode)status) { Content = new StringContent(body) };
        if (isFiltered)
        {
            response.Headers.Add("X-Consul-Results-Filtered-By-Acls", "true");
        }

        return Task.FromResult(response);
    }

    private static string FormatList(IEnumerable<string> items) => $"[{string.Join(',', items)}]";
}

internal sealed record PrintedFinding(string Severity, string Subject, string Reason, string Remedy);

internal sealed record CheckResult(int Exit, IReadOnlyList<PrintedFinding> Findings)
{
    public void AssertClean()
    {
        Assert.Empty(Findings);
        Assert.Equal(0, Exit);
    }

    /// <summary>Asserts that there is exactly one finding, and that the exit code matches its severity.</summary>
    public PrintedFinding AssertOnly(string severity, string subject, string partOfReason)
    {
        var finding = Assert.Single(Findings);
        Assert.Equal((severity, subject), (finding.Severity, finding.Subject));
        Assert.Contains(partOfReason, finding.Reason, StringComparison.Ordinal);
        Assert.Equal(
            severity switch
            {
                "would-break" => 3,
                "not-checked" => 2,
                _ => 0,
            },
            Exit
        );
        return finding;
    }
}
