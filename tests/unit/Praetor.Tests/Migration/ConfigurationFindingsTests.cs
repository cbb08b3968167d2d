using Xunit;

namespace Praetor.Tests.Migration;

/// <summary>The agent's configuration, and the CA configuration, which depends on it.</summary>
public sealed class ConfigurationFindingsTests : IDisposable
{
    private const string Files = "configuration in /etc/consul.d";
    private const string Secret = PreparedConsul.Secret;
    private const string VaultPaths =
        """ "Address":"https://vault:8200","RootPKIPath":"root","IntermediatePKIPath":"leaf" """;
    private const string KubernetesLogin =
        "{" + VaultPaths + ""","AuthMethod":{"Type":"kubernetes","Params":{"role":"consul"}}}""";

    private readonly PreparedConsul _consul = new();

    public void Dispose() => _consul.Dispose();

    [Fact]
    public async Task Supported_configuration_has_no_findings() =>
        (
            await CheckAsync(
                """server = true, bootstrap = true, retry_join = ["10.0.0.1", "provider=aws tag_key=a tag_value=b", "provider=mdns service=x"]"""
            )
        ).AssertClean();

    [Theory]
    [InlineData(
        $"""retry_join = ["provider=digitalocean api_token={Secret}"]""",
        "would-break",
        "unknown provider digitalocean"
    )]
    [InlineData(
        $"""retry_join_wan = ["provider=aws service=ecs secret_access_key={Secret}"], server = true""",
        "would-break",
        "service=ecs"
    )]
    [InlineData(
        $$"""telemetry { circonus_api_token = "{{Secret}}" }""",
        "behaves-differently",
        "telemetry.circonus_api_token has no effect"
    )]
    [InlineData(
        """connect { virtual_ip_cidr_v4 = "10.9.0.0/16" }""",
        "behaves-differently",
        "virtual IPs of all services would change"
    )]
    [InlineData("setting_of_newer_consul = true", "would-break", "invalid config key setting_of_newer_consul")]
    [InlineData($"""server = "{Secret}" """, "would-break", "'server' expected type 'bool'")]
    [InlineData($"encrypt = {Secret}", "would-break", "would not start")]
    public async Task Setting_that_Praetor_rejects_or_ignores_is_reported_with_its_file(
        string text,
        string severity,
        string reason
    )
    {
        var result = await CheckAsync(text);

        var subject = Assert.Single(result.Findings).Subject;
        Assert.StartsWith($"{Files}/b.hcl", subject, StringComparison.Ordinal);
        result.AssertOnly(severity, subject, reason);
    }

    [Fact]
    public async Task List_from_several_files_is_not_blamed_on_the_last_file()
    {
        _consul.Host.With("/etc/consul.d/c.hcl", """retry_join = ["10.0.0.1"]""");

        (await CheckAsync("""retry_join = ["provider=linode"]""")).AssertOnly("would-break", Files, "linode");
    }

    [Fact]
    public async Task Unusable_TLS_file_is_named() =>
        (
            await CheckAsync("""tls { defaults { cert_file = "/missing/a.pem", key_file = "/missing/a.key" } }""")
        ).AssertOnly("would-break", Files, "/missing/a.");

    [Fact]
    public async Task Disabling_what_Praetor_never_does_is_not_a_finding() =>
        (await CheckAsync("disable_update_check = true, disable_anonymous_signature = true")).AssertClean();

    [Fact]
    public async Task Setting_from_a_flag_of_the_agent_can_be_passed_with_hcl()
    {
        _consul.Host.With("/etc/consul.d/a.hcl", "");

        (await _consul.CheckAsync("/etc/consul.d")).AssertOnly("would-break", Files, "data_dir");
        (await _consul.CheckAsync("-hcl", "data_dir = \"/d\"", "/etc/consul.d")).AssertClean();
    }

    [Fact]
    public async Task Join_provider_of_the_running_agent_is_checked_without_files()
    {
        _consul.WithAgent(
            "allow",
            """["provider=aws tag_key=hidden b\" tag_value=c", "provider=linode api_token=hidden"]"""
        );

        (await _consul.CheckAsync()).AssertOnly("would-break", "retry_join of agent \"s1\"", "unknown provider linode");
    }

    [Fact]
    public async Task CA_provider_of_AWS_would_break() =>
        (await _consul.WithCA("aws-pca", "{}").CheckAsync()).AssertOnly(
            "would-break",
            "CA provider \"aws-pca\"",
            "sign no certificates"
        );

    [Fact]
    public async Task Vault_CA_with_a_token_is_reported_as_a_difference_and_not_as_breaking()
    {
        _consul.WithCA("vault", $$"""{{{VaultPaths}},"Token":"{{Secret}}"}""");

        (await _consul.CheckAsync()).AssertOnly("behaves-differently", "CA provider \"vault\"", "VAULT_*");
    }

    [Fact]
    public async Task Vault_login_from_a_file_must_be_in_the_configuration_of_the_server()
    {
        const string Same = """
            server = true
            connect {
              ca_provider = "vault"
              ca_config {
                address = "https://vault:8200"
                root_pki_path = "root"
                intermediate_pki_path = "leaf"
                auth_method { type = "kubernetes", params { role = "consul" } }
              }
            }
            """;
        _consul.WithCA("vault", KubernetesLogin);

        Assert.Equal(2, (await _consul.CheckAsync()).Exit);
        Assert.Equal(2, (await CheckAsync("server = false")).Exit);
        Assert.Equal(3, (await CheckAsync("server = true")).Exit);
        Assert.Equal(0, (await CheckAsync(Same)).Exit);
    }

    [Fact]
    public async Task Vault_login_with_an_unsupported_cloud_identity_would_break()
    {
        _consul.WithCA("vault", "{" + VaultPaths + ""","AuthMethod":{"Type":"aws","Params":{"type":"ec2"}}}""");

        var result = await _consul.CheckAsync();

        Assert.Equal(3, result.Exit);
        Assert.Contains(
            "cloud identity for this type of aws login",
            result.Findings[0].Reason,
            StringComparison.Ordinal
        );
    }

    private Task<CheckResult> CheckAsync(string text)
    {
        _consul.Host.With("/etc/consul.d/a.hcl", "data_dir = \"/d\"").With("/etc/consul.d/b.hcl", text);
        return _consul.CheckAsync("/etc/consul.d");
    }
}
