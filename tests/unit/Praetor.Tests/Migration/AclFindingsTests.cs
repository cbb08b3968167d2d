using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Xunit;

namespace Praetor.Tests.Migration;

/// <summary>Tokens, policies, auth methods, and the permissions that registrations need.</summary>
public sealed class AclFindingsTests : IDisposable
{
    private const string NoProxy = """{"Mode":"","MeshGateway":{},"Expose":{}}""";
    private const string WritesEdge = """service "edge" { policy = "write" }""";
    private const string WebIdentity = """ "ServiceIdentities":[{"ServiceName":"web"}] """;
    private const string Hatch =
        $$""" "Config":{"envoy_local_cluster_json":"{\"@type\":\"type.googleapis.com/envoy.config.cluster.v3.Cluster\",\"name\":\"{{PreparedConsul.Secret}}\"}"} """;

    private const string Wasm = """
        "EnvoyExtensions":[{"Name":"builtin/wasm","Required":false,"ConsulVersion":"","EnvoyVersion":"","Arguments":{"Protocol":"http","ListenerType":"inbound",
        "PluginConfig":{"VmConfig":{"Code":{"Local":{"Filename":"/a.wasm"}}}},"Weight":3}}]
        """;

    private readonly PreparedConsul _consul = new PreparedConsul().WithAcls();

    public void Dispose() => _consul.Dispose();

    [Fact]
    public async Task Mesh_gateway_whose_token_lacks_mesh_write_would_break()
    {
        _consul.WithToken("edge", WritesEdge).WithToken("other", """service "db" { policy = "write" }""");
        _consul.WithServices(("mesh-gateway", "edge", NoProxy), ("mesh-gateway", "edge", NoProxy));

        var finding = (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "mesh-gateway \"edge\", if it is registered with token id-edge",
            "disappear from the catalog"
        );

        Assert.Contains("mesh = \"write\"", finding.Remedy, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("edge", WritesEdge + "\nmesh = \"write\"")]
    [InlineData("edge", WritesEdge + "\noperator = \"write\"")]
    [InlineData("mesh-gateway", """service "mesh-gateway" { policy = "write" }""")]
    public async Task Mesh_gateway_with_enough_permissions_is_not_reported(string name, string rules) =>
        (
            await _consul.WithToken("edge", rules).WithServices(("mesh-gateway", name, NoProxy)).CheckAsync()
        ).AssertClean();

    [Fact]
    public async Task Service_that_a_token_writes_only_because_of_its_case_would_break()
    {
        const string Rules = """service_prefix "" { policy = "write" } service "pay" { policy = "deny" }""";
        _consul.WithToken("team", Rules).WithServices(("", "PAY", NoProxy), ("", "Shop", NoProxy));

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "service \"PAY\", if it is registered with token id-team",
            "every spelling"
        );
    }

    [Fact]
    public async Task Gateway_that_reads_its_certificate_with_operator_read_would_break()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest(
            "CN=shop.example",
            key,
            HashAlgorithmName.SHA256
        ).CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        var fields = new JsonObject
        {
            ["Certificate"] = certificate.ExportCertificatePem(),
            ["PrivateKey"] = key.ExportPkcs8PrivateKeyPem(),
        };
        _consul
            .WithToken("edge", WritesEdge + "\noperator = \"read\"")
            .WithToken("mesh", WritesEdge + "\nmesh = \"read\"")
            .WithToken("monitoring", "operator = \"read\"")
            .WithEntry("inline-certificate", "shop", fields.ToJsonString()[1..^1])
            .WithEntry("api-gateway", "edge", """ "Listeners":[{"Name":"a","Port":80,"Protocol":"http"}] """);

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "api-gateway \"edge\", if it runs with token id-edge",
            "operator:read"
        );
    }

    [Fact]
    public async Task Policy_with_an_ignored_deny_rule_is_reported() =>
        (await _consul.WithPolicy("typo", """keys "a" { policy = "deny" }""").CheckAsync()).AssertOnly(
            "behaves-differently",
            "policy \"typo\"",
            "would have no effect"
        );

    [Fact]
    public async Task Permission_from_a_role_counts()
    {
        _consul
            .WithPolicy("edge", WritesEdge)
            .With(
                "/v1/acl/roles",
                """[{"ID":"r","Name":"r","Description":"","Policies":[{"ID":"edge","Name":"edge"}],"Hash":"AA==","CreateIndex":7,"ModifyIndex":7}]"""
            )
            .WithTokenFields("login", """ "Roles":[{"ID":"r","Name":"r"}] """)
            .WithServices(("mesh-gateway", "edge", NoProxy));

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "mesh-gateway \"edge\", if it is registered with token id-login",
            "mesh:write"
        );
    }

    [Fact]
    public async Task Token_for_all_services_breaks_a_proxy_only_if_the_proxy_has_no_token_of_its_own()
    {
        const string Subject = "connect-proxy \"edge\", if it is registered with token id-nomad";
        _consul
            .WithToken("nomad", """service_prefix "" { policy = "write" }""")
            .WithServices(("connect-proxy", "edge", $$"""{"DestinationServiceName":"edge",{{Hatch}}}"""));
        (await _consul.CheckAsync()).AssertOnly("would-break", Subject, "mesh:write");

        _consul.WithToken("edge", WritesEdge + "\nmesh = \"write\"");
        (await _consul.CheckAsync()).AssertOnly("behaves-differently", Subject, "other tokens");
    }

    [Fact]
    public async Task Gateway_is_named_as_not_checked_if_the_tokens_cannot_be_read()
    {
        _consul.With("/v1/acl/tokens", "Permission denied", 403).WithServices(("mesh-gateway", "edge", NoProxy));

        var result = await _consul.CheckAsync();

        Assert.Equal(2, result.Exit);
        Assert.Contains(
            result.Findings,
            static it => it is { Severity: "not-checked", Subject: "mesh-gateway \"edge\"" }
        );
    }

    [Fact]
    public async Task Registration_needs_no_permission_without_ACLs()
    {
        using var open = new PreparedConsul();

        (await open.WithServices(("mesh-gateway", "edge", NoProxy)).CheckAsync()).AssertClean();
    }

    [Theory]
    [InlineData(Hatch, "envoy_local_cluster_json")]
    [InlineData(Wasm, "builtin/wasm")]
    [InlineData(""" "AccessLogs":{"Enabled":true,"Type":"file","Path":"/log"} """, "AccessLogs.Path")]
    public async Task Proxy_with_code_needs_mesh_write_unless_the_code_comes_from_a_config_entry(
        string setting,
        string key
    )
    {
        _consul
            .WithTokenFields("web", WebIdentity)
            .WithServices(("connect-proxy", "web-sidecar-proxy", $$"""{"DestinationServiceName":"web",{{setting}}}"""));
        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "connect-proxy \"web-sidecar-proxy\", if it is registered with token id-web",
            $"sets {key}."
        );

        _consul.WithEntry("proxy-defaults", "global", setting);
        (await _consul.CheckAsync()).AssertClean();
    }

    [Fact]
    public async Task Code_in_service_defaults_needs_mesh_write_only_for_the_config_entry()
    {
        _consul
            .WithTokenFields("web", WebIdentity)
            .WithEntry("service-defaults", "web", Wasm)
            .WithServices(("connect-proxy", "web-sidecar-proxy", $$"""{"DestinationServiceName":"web",{{Wasm}}}"""));

        (await _consul.CheckAsync()).AssertOnly("behaves-differently", "service-defaults \"web\"", "write it again");
    }

    [Fact]
    public async Task Service_of_an_unknown_kind_needs_permission_for_the_destination()
    {
        _consul.WithToken("edge", WritesEdge).WithServices(("custom", "edge", """{"DestinationServiceName":"db"}"""));

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            "custom \"edge\", if it is registered with token id-edge",
            "service:write on \"db\""
        );
    }

    [Fact]
    public async Task Legacy_token_would_break() =>
        (await _consul.WithTokenFields("old", """ "Legacy":true """).CheckAsync()).AssertOnly(
            "would-break",
            "token id-old",
            "legacy token"
        );

    [Theory]
    [InlineData("acl = \"deny\"\nacl = \"write\"", "behaves-differently", "would reject a write")]
    [InlineData("key \"a\" { policy = \"sometimes\" }", "would-break", "cannot parse")]
    public async Task Policy_that_Praetor_rejects_is_reported(string rules, string severity, string reason) =>
        (await _consul.WithPolicy("p", rules).CheckAsync()).AssertOnly(severity, "policy \"p\"", reason);

    [Fact]
    public async Task Names_that_differ_only_in_case_are_reported()
    {
        _consul.WithServices(("", "web", NoProxy)).WithEntry("service-defaults", "Web", """ "Protocol":"http" """);

        (await _consul.CheckAsync()).AssertOnly("behaves-differently", "services \"web\" and \"Web\"", "only in case");
    }

    [Fact]
    public async Task Auth_method_with_an_Ed25519_key_would_break()
    {
        using var supported = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        WithMethod("jwt", FormatKeys(supported.ExportSubjectPublicKeyInfoPem()));
        (await _consul.CheckAsync()).AssertClean();

        // The example of RFC 8410, section 10.1.
        WithMethod(
            "jwt",
            FormatKeys(
                "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=\n-----END PUBLIC KEY-----"
            )
        );
        (await _consul.CheckAsync()).AssertOnly("would-break", "auth method \"m\"", "Ed25519");

        static string FormatKeys(string pem) =>
            $$"""{"JWTValidationPubKeys":[{{JsonValue.Create(pem).ToJsonString()}}]}""";
    }

    [Fact]
    public async Task AWS_auth_method_without_an_endpoint_is_reported()
    {
        WithMethod("aws-iam", """{"STSEndpoint":"https://sts.eu-west-1.amazonaws.com"}""");
        (await _consul.CheckAsync()).AssertClean();

        WithMethod("aws-iam", "{}");
        (await _consul.CheckAsync()).AssertOnly("behaves-differently", "auth method \"m\"", "regional endpoint");
    }

    [Fact]
    public async Task Selector_that_a_missing_claim_satisfies_in_Consul_is_reported()
    {
        _consul.With(
            "/v1/acl/binding-rules",
            """[{"ID":"b","Description":"","AuthMethod":"m","Selector":"value.team != \"\"","BindType":"role","BindName":"r"}]"""
        );
        WithMethod("kubernetes", $$"""{"ServiceAccountJWT":"{{PreparedConsul.Secret}}"}""");
        (await _consul.CheckAsync()).AssertClean();

        WithMethod("jwt", """{"JWKSURL":"https://example.com/keys"}""");
        (await _consul.CheckAsync()).AssertOnly(
            "behaves-differently",
            "binding rule b of auth method \"m\"",
            "missing claim"
        );
    }

    private void WithMethod(string type, string config) =>
        _consul
            .With("/v1/acl/auth-methods", $$"""[{"Name":"m","Type":"{{type}}"}]""")
            .With(
                "/v1/acl/auth-method/m",
                $$"""{"Name":"m","Type":"{{type}}","Config":{{config}},"CreateIndex":8,"ModifyIndex":8}"""
            );
}
