using System.Text.Json;
using Xunit;

namespace Praetor.Tests.Migration;

/// <summary>Config entries and intentions.</summary>
public sealed class MeshFindingsTests : IDisposable
{
    private const string Allow = """ "Action":"allow" """;
    private const string Deny = """ "Action":"deny" """;
    private const string AllowWithJwt = """ "Action":"allow","JWT":{"Providers":[{"Name":"okta"}]} """;

    private readonly PreparedConsul _consul = new();

    public void Dispose() => _consul.Dispose();

    [Fact]
    public async Task Lambda_extension_would_break()
    {
        _consul.WithEntry(
            "service-defaults",
            "resize",
            """ "Protocol":"http","EnvoyExtensions":[{"Name":"builtin/aws/lambda","Required":false,"Arguments":{"ARN":"arn:aws:lambda:us-east-1:1:function:f"}}] """
        );

        (await _consul.CheckAsync()).AssertOnly("would-break", "service-defaults \"resize\"", "\"builtin/aws/lambda\"");
    }

    [Theory]
    [InlineData("FILTERS")]
    [InlineData(""" "Services":[{"Name":"web",FILTERS}] """)]
    public async Task Header_of_an_HTTP_route_that_reads_the_environment_would_break(string rule)
    {
        const string Filters = """ "Filters":{"Headers":[{"Set":{"x-zone":"%ENVIRONMENT(ZONE)%"}}]} """;
        _consul.WithEntry(
            "http-route",
            "r",
            $$""" "Rules":[{ {{rule.Replace("FILTERS", Filters, StringComparison.Ordinal)}} }] """
        );

        (await _consul.CheckAsync()).AssertOnly("would-break", "header \"x-zone\" in http-route \"r\"", "plain text");
    }

    [Theory]
    [InlineData(""" "Host":"db.example" """, "the header Host")]
    [InlineData(""" "x-id":"%REQUEST_ID%" """, "is unknown to Envoy")]
    public async Task Router_that_proxies_cannot_use_would_break(string header, string cause)
    {
        _consul.WithEntry(
            "service-router",
            "db",
            $$""" "Routes":[{"Destination":{"RequestHeaders":{"Set":{ {{header}} } } } }] """
        );

        (await _consul.CheckAsync()).AssertOnly("would-break", "service-router \"db\"", cause);
    }

    [Fact]
    public async Task TLS_version_of_an_API_gateway_would_start_to_apply()
    {
        _consul.WithEntry(
            "api-gateway",
            "edge",
            """ "Listeners":[{"Name":"a","Port":80,"Protocol":"http"},{"Name":"b","Port":443,"Protocol":"http","TLS":{"MinVersion":"TLSv1_3"}}] """
        );

        (await _consul.CheckAsync()).AssertOnly(
            "behaves-differently",
            "listener \"b\" of api-gateway \"edge\"",
            "TLS versions"
        );
    }

    [Fact]
    public async Task Exposed_path_would_close_only_if_it_is_from_a_config_entry_and_beside_a_gateway()
    {
        const string Expose =
            """ "Expose":{"Paths":[{"Path":"/metrics","LocalPathPort":8090,"ListenerPort":21500}]} """;
        var proxy = (
            "connect-proxy",
            "p",
            $$"""{"DestinationServiceName":"web","LocalServicePort":8080,{{Expose}} }"""
        );
        var gateway = ("api-gateway", "edge", "{}");

        (await _consul.WithServices(proxy, gateway).CheckAsync()).AssertClean();
        _consul.WithEntry("service-defaults", "web", Expose);
        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "exposed path \"/metrics\" of \"p\" on node \"s1\"",
            "close"
        );
        (await _consul.WithServices(proxy).CheckAsync()).AssertClean();
    }

    [Fact]
    public async Task Extension_in_a_registration_is_validated_too()
    {
        _consul.WithServices(
            ("connect-proxy", "p", """{"DestinationServiceName":"web","EnvoyExtensions":[{"Name":"builtin/other"}]}""")
        );

        (await _consul.CheckAsync()).AssertOnly("would-break", "connect-proxy \"p\"", "not a built-in extension");
    }

    [Theory]
    [InlineData("service-defaults", """ "FieldOfNewerConsul":true """, "invalid config key \"FieldOfNewerConsul\"")]
    [InlineData("service-splitter", """ "Splits":[{"Weight":50}] """, "sum of all split weights")]
    public async Task Config_entry_that_Praetor_rejects_would_break(string kind, string fields, string reason) =>
        (await _consul.WithEntry(kind, "web", fields).CheckAsync()).AssertOnly(
            "would-break",
            $"{kind} \"web\"",
            reason
        );

    [Fact]
    public async Task Header_that_reads_the_environment_would_break()
    {
        _consul.WithEntry(
            "service-router",
            "web",
            $$""" "Routes":[{"Destination":{"RequestHeaders":{"Set":{"x-from":"%DOWNSTREAM_REMOTE_ADDRESS%","x-key":"{{PreparedConsul.Secret}} %ENVIRONMENT(KEY)%"} } } }] """
        );

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "header \"x-key\" in service-router \"web\"",
            "plain text"
        );
    }

    [Fact]
    public async Task Ingress_host_that_looks_like_a_server_would_break_only_with_TLS()
    {
        const string Listeners =
            """ "Listeners":[{"Port":443,"Protocol":"http","Services":[{"Name":"web","Hosts":["www.example.com:443","server.example.com"]}]}] """;
        _consul.WithEntry("ingress-gateway", "in", Listeners);
        (await _consul.CheckAsync()).AssertClean();

        _consul.WithEntry("ingress-gateway", "in", """ "TLS":{"Enabled":true}, """ + Listeners);
        (await _consul.CheckAsync()).AssertOnly("would-break", "ingress-gateway \"in\"", "server.example.com");
    }

    [Theory]
    [InlineData("allow", Allow, Deny, "Envoy denies")]
    [InlineData("deny", Deny, Allow, "would deny them")]
    [InlineData(
        "deny",
        """ "Permissions":[{"Action":"allow","HTTP":{"Methods":["GET"]}}] """,
        Allow,
        "apply HTTP permissions to them"
    )]
    public async Task Intention_that_Envoy_enforces_against_its_precedence_would_break(
        string defaultPolicy,
        string ofShop,
        string ofEve,
        string reason
    )
    {
        _consul
            .WithAgent(defaultPolicy)
            .WithIntentions(("*", "shop", ofShop), ("eve", "*", ofEve), ("web", "db", Allow));
        (await _consul.CheckAsync()).AssertOnly("would-break", "connections \"eve\" => \"shop\"", reason);

        // This is the remedy.
        _consul.WithIntentions(("*", "shop", ofShop), ("eve", "*", ofEve), ("eve", "shop", ofEve));
        (await _consul.CheckAsync()).AssertClean();
    }

    [Theory]
    [InlineData("deny", Allow, Deny)]
    [InlineData("allow", Deny, Allow)]
    [InlineData("allow", Deny, Deny)]
    [InlineData("allow", Allow, Deny + ""","SourcePeer":"east" """)]
    public async Task Intentions_on_which_Envoy_and_the_precedence_agree_are_not_reported(
        string defaultPolicy,
        string ofShop,
        string ofEve
    ) =>
        (
            await _consul
                .WithAgent(defaultPolicy)
                .WithIntentions(("*", "shop", ofShop), ("eve", "*", ofEve))
                .CheckAsync()
        ).AssertClean();

    [Fact]
    public async Task Precedence_is_also_compared_among_the_sources_of_a_peer()
    {
        const string East = ""","SourcePeer":"east" """;
        _consul.WithIntentions(("*", "shop", Allow + East), ("eve", "*", Deny + East), ("eve", "shop", Deny));

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "connections \"eve\" of peer \"east\" => \"shop\"",
            "Envoy denies"
        );
    }

    [Fact]
    public async Task JWT_requirement_is_reported_where_Consul_ignores_it()
    {
        const string Subject = "intention \"web\" => \"api\"";
        _consul.WithIntentions(("web", "api", AllowWithJwt));
        (await _consul.CheckAsync()).AssertOnly("would-break", Subject, "on TCP");

        _consul.WithEntry("proxy-defaults", "global", """ "Config":{"protocol":"http"} """);
        (await _consul.CheckAsync()).AssertOnly("behaves-differently", Subject, "default allow");

        _consul.WithAgent("deny");
        (await _consul.CheckAsync()).AssertClean();
    }

    [Fact]
    public async Task Intention_that_matches_a_path_is_reported()
    {
        _consul.WithIntentions(
            ("web", "api", """ "Permissions":[{"Action":"allow","HTTP":{"PathPrefix":"/public"}}] """),
            ("ads", "api", """ "Permissions":[{"Action":"allow","HTTP":{"Methods":["GET"]}}] """)
        );

        (await _consul.CheckAsync()).AssertOnly("behaves-differently", "intention \"web\" => \"api\"", "normalizes");
    }

    /// <summary>
    /// Guards against false alarms: a read shows fields that a write does not have, such as the status of a gateway.
    /// </summary>
    [Fact]
    public async Task Recorded_responses_of_Consul_are_decoded_and_their_config_entries_are_accepted()
    {
        var wrong = new List<string>();
        var recorded = RecordedResponses().ToList();
        foreach (var (place, path, body) in recorded)
        {
            using var consul = new PreparedConsul().WithAcls().With(path, body);
            wrong.AddRange(
                from finding in (await consul.CheckAsync()).Findings
                where
                    finding.Reason.Contains("cannot decode", StringComparison.Ordinal)
                    || finding.Reason.Contains("would reject the next write", StringComparison.Ordinal)
                // Consul 1.16 stores an unknown protocol, which Consul 1.22 rejects too.
                where !finding.Reason.Contains("invalid value for protocol: smtp", StringComparison.Ordinal)
                select $"{place}: {finding}"
            );
        }

        Assert.True(recorded.Count > 100, "The test finds no recorded responses any more.");
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    private static IEnumerable<(string Place, string Path, string Body)> RecordedResponses()
    {
        string[] lists =
        [
            "/v1/internal/ui/nodes",
            "/v1/connect/intentions",
            "/v1/connect/ca/configuration",
            "/v1/acl/tokens",
            "/v1/acl/roles",
            "/v1/acl/binding-rules",
        ];
        foreach (var file in Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "recordings")))
        {
            using var recording = JsonDocument.Parse(File.ReadAllBytes(file));
            foreach (var step in recording.RootElement.GetProperty("steps").EnumerateArray())
            {
                if (
                    step.GetProperty("kind").ToString() != "http"
                    || !step.TryGetProperty("response", out var response)
                    || !response.TryGetProperty("json", out var json)
                    || step.GetProperty("request").GetProperty("method").ToString() != "GET"
                    // Some steps have recorded only selected values, under keys such as "json.Kind".
                    || json.GetRawText().StartsWith("{\"json", StringComparison.Ordinal)
                )
                {
                    continue;
                }

                var place = $"{Path.GetFileName(file)}, {step.GetProperty("id")}";
                var path = step.GetProperty("request").GetProperty("target").ToString().Split('?')[0];
                if (path.Split('/') is ["", "v1", "config", var kind, ..])
                {
                    yield return (
                        place,
                        $"/v1/config/{kind}",
                        json.ValueKind == JsonValueKind.Array ? json.GetRawText() : $"[{json.GetRawText()}]"
                    );
                }
                else if (lists.Contains(path))
                {
                    yield return (place, path, json.GetRawText());
                }
            }
        }
    }
}
