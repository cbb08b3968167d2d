using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Praetor.Cli.Gateways;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Tests.Hosts;
using Praetor.Cli.Tests.Running;
using Praetor.RestClient;
using Xunit;

namespace Praetor.Cli.Tests.Gateways;

/// <summary>The gateway commands never replace or delete configuration that someone else depends on.</summary>
public sealed class GatewayConfigTests : IDisposable
{
    private static readonly NewGateway Edge = new()
    {
        Kind = "api-gateway",
        Name = "edge",
        Port = 8443,
        Services = ["web"],
        Certificate = new() { Chain = "chain", Key = "the secret" },
    };

    private readonly EntryAgent _agent = new();
    private readonly ApiClient _client;

    public GatewayConfigTests() => _client = new ApiClient(new ClientSettings(), _agent);

    [Theory]
    [InlineData("http")]
    [InlineData("tcp")]
    public async Task Route_has_the_protocol_of_the_service_and_removal_deletes_all(string protocol)
    {
        _agent.Protocol = protocol;

        await EnsureAsync(Edge);

        Assert.Contains($"{protocol}-route", _agent.Entries.Keys);
        Assert.True(await RemoveAsync());
        Assert.Empty(_agent.Entries);
    }

    /// <summary>Bug: <c>gateway token</c> ignored its files, so a gateway that was started by hand had no certificate.</summary>
    [Fact]
    public async Task Gateway_with_its_own_files_gets_their_paths_and_no_installed_copy()
    {
        var byHand = Edge with { OwnPaths = ("/pki/c.pem", "/pki/k.pem") };

        await EnsureAsync(byHand);
        await EnsureAsync(byHand);

        Assert.Contains("/pki/k.pem", _agent.Entries["file-system-certificate"], StringComparison.Ordinal);
        await Assert.ThrowsAsync<CommandException>(() => EnsureAsync(Edge));
    }

    /// <summary>Bug: on a host without the file, the command wrote the new key into a planted config entry.</summary>
    [Fact]
    public async Task Key_of_a_gateway_with_a_certificate_file_is_never_uploaded()
    {
        await EnsureAsync(Edge);
        _agent.Entries["inline-certificate"] = "{}";

        await Assert.ThrowsAsync<CommandException>(() =>
            new GatewayConfig(_client, "edge").ReplaceInlineCertificateAsync(
                new() { Chain = "c", Key = "k" },
                Assert.Fail,
                default
            )
        );
    }

    [Theory]
    [InlineData("shop.example.com", "shop.example.com blog.example.com", "")]
    [InlineData("shop.example.com", "*.example.com", "")]
    [InlineData("*.example.com", "*.example.com", "")]
    [InlineData("*.example.com", "shop.example.com", "*.example.com")]
    [InlineData("shop.example.com blog.example.com", "blog.example.com", "shop.example.com")]
    public void New_certificate_causes_a_warning_for_the_host_names_that_it_loses(
        string before,
        string after,
        string lost
    )
    {
        var warning = "";

        new GatewayCertificate { Chain = Issue(after), Key = "" }.WarnAboutLostNames(Issue(before), it => warning = it);

        Assert.Equal(lost, warning.Split(" valid for ")[^1].Split(", unlike")[0]);

        static string Issue(string names)
        {
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            var request = new CertificateRequest("CN=gateway", key, HashAlgorithmName.SHA256);
            var alternatives = new SubjectAlternativeNameBuilder();
            Array.ForEach(names.Split(' '), alternatives.AddDnsName);
            request.CertificateExtensions.Add(alternatives.Build());
            using var certificate = request.CreateSelfSigned(
                DateTimeOffset.UnixEpoch,
                DateTimeOffset.UnixEpoch.AddYears(70)
            );
            return certificate.ExportCertificatePem();
        }
    }

    [Fact]
    public void Expired_certificate_or_a_missing_key_is_rejected()
    {
        var end = DateTimeOffset.UnixEpoch.AddYears(50);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var issued = new CertificateRequest("CN=shop", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            end.AddDays(-9),
            end
        );
        var certificate = new GatewayCertificate
        {
            Chain = issued.ExportCertificatePem(),
            Key = key.ExportPkcs8PrivateKeyPem(),
        };

        certificate.RequireUsable(end);
        Assert.Throws<CommandException>(() => certificate.RequireUsable(end.AddSeconds(1)));
        Assert.Throws<CommandException>(() =>
            new GatewayCertificate { Chain = certificate.Chain, Key = "" }.RequireUsable(end)
        );
    }

    [Fact]
    public async Task Servers_get_only_the_path_of_the_private_key()
    {
        await EnsureAsync(Edge);

        Assert.Contains(
            CertificateFile.MountedPath,
            _agent.Entries["file-system-certificate"],
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("the secret", string.Concat(_agent.Entries.Values), StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: with umask 0, any user could replace the units' environment files. All tests share one umask, so the
    /// inherited set-group-ID bit stands in for it.
    /// </summary>
    [Fact]
    public void Mode_of_a_new_parent_directory_does_not_depend_on_the_environment()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        using var host = new TestHost();
        var etc = Directory.CreateDirectory($"{host.System.Root}/etc");
        etc.UnixFileMode |= UnixFileMode.SetGroup;

        new CertificateFile(host.System, "edge").Write(new() { Chain = "chain", Key = "key" });

        Assert.Equal((UnixFileMode)0b111_101_101, File.GetUnixFileMode($"{etc.FullName}/consul-proxy"));
    }

    [Fact]
    public void Private_key_is_below_a_directory_that_only_its_owner_can_enter()
    {
        using var host = new TestHost();
        host.System.Write("/etc/consul-proxy/tls/other/tls.pem", "other");
        var file = new CertificateFile(host.System, "edge");

        file.Write(new() { Chain = "chain", Key = "key" });

        Assert.Equal("chain\nkey", host.System.Read("/etc/consul-proxy/tls/edge/tls.pem"));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
                File.GetUnixFileMode($"{host.System.Root}/etc/consul-proxy/tls")
            );
        }

        Assert.True(file.Delete());
        Assert.Single(host.Files());
    }

    [Fact]
    public async Task Gateway_with_an_inline_certificate_accepts_further_instances_but_no_other_certificate()
    {
        _agent.Entries["api-gateway"] = """{"Listeners": [{"Port": 8443}]}""";
        _agent.Entries["inline-certificate"] = """{"Certificate": "chain"}""";

        await EnsureAsync(Edge);
        await EnsureAsync(Edge with { Certificate = null });
        await Assert.ThrowsAsync<CommandException>(() =>
            EnsureAsync(
                Edge with
                {
                    Certificate = new() { Chain = "other", Key = "key" },
                }
            )
        );

        Assert.Equal(2, _agent.Entries.Count);
    }

    [Fact]
    public async Task Gateway_cannot_take_the_name_of_a_service()
    {
        _agent.Instance = """{"Node": "c2"}""";

        await Assert.ThrowsAsync<CommandException>(() => EnsureAsync(Edge));

        Assert.Empty(_agent.Entries);
    }

    [Fact]
    public async Task Config_entry_of_the_operator_is_neither_replaced_nor_deleted()
    {
        _agent.Entries["http-route"] = "{}";

        await Assert.ThrowsAsync<CommandException>(() => EnsureAsync(Edge));

        Assert.False(await RemoveAsync());
        Assert.Equal(["{}"], _agent.Entries.Values);
    }

    [Fact]
    public async Task Additional_gateway_instance_must_match_the_existing_configuration_and_does_not_change_it()
    {
        var egress = Edge with { Kind = "terminating-gateway", Certificate = null };
        await EnsureAsync(Edge);
        await EnsureAsync(egress);
        var before = _agent.Entries.ToList();

        await EnsureAsync(Edge);
        await EnsureAsync(Edge with { Certificate = null });
        await EnsureAsync(egress);
        await Assert.ThrowsAsync<CommandException>(() => EnsureAsync(Edge with { Port = 443 }));
        await Assert.ThrowsAsync<CommandException>(() => EnsureAsync(Edge with { Services = ["db"] }));
        await Assert.ThrowsAsync<CommandException>(() => EnsureAsync(egress with { Services = ["db"] }));

        Assert.Equal(before, [.. _agent.Entries]);
    }

    [Theory]
    [InlineData("""{"Node": "c2"}""", "")]
    [InlineData("", """{"Description": "Gateway edge on c2, for `praetor gateway add`"}""")]
    public async Task Configuration_stays_while_an_instance_is_registered_or_has_a_token(string instance, string token)
    {
        await EnsureAsync(Edge);
        _agent.Instance = instance;
        _agent.Token = token;

        Assert.False(await RemoveAsync());
        Assert.Equal(3, _agent.Entries.Count);
    }

    [Theory]
    [InlineData("add ingress edge -port 1", "kind of the gateway")]
    [InlineData("add mesh ../edge -port 1", "lowercase letters")]
    [InlineData("add mesh edge", "Pass -port")]
    [InlineData("add mesh edge -port 1 -service db", "does not accept -service")]
    [InlineData("add api edge -port 1", "exactly one -service")]
    [InlineData("add api edge -port 1 -service web -cert a.pem", "both -cert and -key")]
    [InlineData("add terminating edge -port 1", "at least one -service")]
    [InlineData("add terminating edge -port 1 -service *", "another service")]
    [InlineData("add terminating edge -port 1 -service db -wan-address a:1", "Only a mesh gateway")]
    [InlineData("token mesh edge -port 1", "Pass -node")]
    [InlineData("update edge -cert chain.pem", "-key")]
    public async Task Invalid_flags_are_rejected_before_any_request(string line, string error)
    {
        var run = await CliRun.RunAsync(["gateway", .. line.Split(' ')]);

        Assert.Contains(error, run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    public void Dispose()
    {
        _client.Dispose();
        _agent.Dispose();
    }

    private Task<bool> EnsureAsync(NewGateway gateway) =>
        Rollback.RunAsync(
            async rollback =>
            {
                await new GatewayConfig(_client, "edge").EnsureAsync(
                    gateway,
                    rollback,
                    TestContext.Current.CancellationToken
                );
                return true;
            },
            cleanup: ""
        );

    private Task<bool> RemoveAsync() =>
        new GatewayConfig(_client, "edge").RemoveIfUnusedAsync(static _ => { }, TestContext.Current.CancellationToken);

    /// <summary>An agent that stores one config entry of each kind.</summary>
    private sealed class EntryAgent : HttpMessageHandler
    {
        public SortedDictionary<string, string> Entries { get; } = [];

        public string Protocol { get; set; } = "http";

        public string Instance { get; set; } = "";

        public string Token { get; set; } = "";

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var sent = request.Content is { } content ? await content.ReadAsStringAsync(cancellationToken) : "";
            var body = $"{request.Method}{request.RequestUri?.AbsolutePath}".Split('/') switch
            {
                ["PUT", _, "config"] => Entries.TryAdd($"{JsonNode.Parse(sent)?["Kind"]}", sent) ? "true" : "false",
                ["GET", _, "config", var kind, _] => Entries.GetValueOrDefault(kind),
                ["DELETE", _, "config", var kind, _] => Entries.Remove(kind) ? "true" : "false",
                [.., "discovery-chain", _] => $$"""{"Chain": {"Protocol": "{{Protocol}}"} }""",
                [.., "service", _] => $"[{Instance}]",
                [.., "tokens"] => $"[{Token}]",
                _ => null,
            };
            return new(body is null ? HttpStatusCode.NotFound : HttpStatusCode.OK)
            {
                Content = new StringContent(body ?? ""),
            };
        }
    }
}
