using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Time.Testing;

namespace Praetor.Packages.Tests;

public sealed class CredentialTests(AgentProcess agent) : IClassFixture<AgentProcess>, IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Renewed_client_certificate_is_used_and_a_damaged_file_is_ignored()
    {
        using var certificate = X509Certificate2.CreateFromPemFile(WriteCertificate("server.pem", "agent"));
        var builder = Applications.Builder(agent);
        var https = new HttpsConnectionAdapterOptions
        {
            ServerCertificate = certificate,
            ClientCertificateMode = ClientCertificateMode.RequireCertificate,
        };
        https.AllowAnyClientCertificate();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(it => it.Listen(IPAddress.Loopback, 0, port => port.UseHttps(https)));
        await using var echo = builder.Build();
        echo.Run(it =>
        {
            it.Response.Headers.Connection = "close";
            return it.Response.WriteAsync($"[\"{it.Connection.ClientCertificate?.Subject}\"]");
        });
        await echo.StartAsync();
        var file = WriteCertificate("client.pem", "old");
        using var client = new PraetorClient(
            new()
            {
                Addresses = { new(echo.Urls.Single()) },
                Tls =
                {
                    CaFile = $"{_directory}/server.pem",
                    ServerName = "agent",
                    CertificateFile = file,
                },
            }
        );

        await File.WriteAllTextAsync(file, "half written");
        Assert.Equal(["CN=old"], (await client.Catalog.ListDatacentersAsync()).Value);
        WriteCertificate("client.pem", "new");
        await Eventually.TrueAsync(async () => (await client.Catalog.ListDatacentersAsync()).Value is ["CN=new"]);
    }

    [Fact]
    public async Task Token_comes_from_a_callback_whose_failure_is_transient()
    {
        string? token = null;
        using var client = new PraetorClient(
            new()
            {
                Addresses = { agent.Address },
                TokenProvider = _ => new(token ?? throw new InvalidOperationException("The vault is sealed.")),
            }
        );
        var failure = await Assert.ThrowsAsync<PraetorDeniedException>(() => client.KeyValue.DeleteAsync("k"));
        Assert.True(failure.IsTransient);
        Assert.Contains("sealed", failure.Message);

        token = AgentProcess.RootToken;
        await client.KeyValue.DeleteAsync("k");
    }

    [Fact]
    [Trait("Needs", "Consul1.9")]
    public async Task Client_logs_in_once_and_again_when_its_token_is_deleted_or_half_expired()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var acl = agent.Client.Acl;
        var config = new JsonObject
        {
            ["JWTValidationPubKeys"] = new JsonArray(key.ExportSubjectPublicKeyInfoPem()),
            ["JWTSupportedAlgs"] = new JsonArray("ES256"),
        };
        await acl.CreateAuthMethodAsync(
            new()
            {
                Name = "platform",
                Type = AuthMethodType.Jwt,
                MaxTokenTtl = TimeSpan.FromHours(1),
                Config = config,
            }
        );
        await acl.CreateBindingRuleAsync(
            new()
            {
                AuthMethod = "platform",
                BindType = AclBindType.Service,
                BindName = "a",
            }
        );
        await File.WriteAllTextAsync($"{_directory}/jwt", Api.AclTests.CreateJwt(key));
        var clock = new FakeTimeProvider();
        var options = new PraetorClientOptions { Addresses = { agent.Address }, TimeProvider = clock };
        options.Load(
            new ConfigurationBuilder()
                .AddCommandLine([
                    "--Praetor:Login:AuthMethod=platform",
                    $"--Praetor:Login:BearerTokenFile={_directory}/jwt",
                ])
                .Build()
        );
        using var client = new PraetorClient(options);

        var first = Assert.Single(
            (await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => IdentifyAsync()))).Distinct()
        );
        clock.Advance(TimeSpan.FromMinutes(1));
        await acl.DeleteTokenAsync(first);
        var second = await IdentifyAsync();

        clock.Advance(TimeSpan.FromMinutes(31));
        Assert.Equal(second, await IdentifyAsync());
        await Eventually.TrueAsync(async () => await IdentifyAsync() != second);
        Assert.Equal(2, (await acl.ListTokensAsync(new() { AuthMethod = "platform" })).Value.Count);

        async Task<string> IdentifyAsync() => (await client.Acl.GetOwnTokenAsync()).Value.AccessorId;
    }

    [Fact]
    public async Task Callback_that_hangs_is_called_again()
    {
        var clock = new FakeTimeProvider();
        var called = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var never = new TaskCompletionSource<string>();
        using var client = new PraetorClient(
            new() { TimeProvider = clock, TokenProvider = _ => called.TrySetResult() ? new(never.Task) : new("second") }
        );
        var first = client.GetCurrentTokenAsync();
        await called.Task;
        clock.Advance(TimeSpan.FromSeconds(10));
        await Assert.ThrowsAsync<PraetorDeniedException>(() => first);
        await Eventually.TrueAsync(async () => await client.GetCurrentTokenAsync() == "second");
    }

    [Fact]
    public async Task Unknown_login_token_is_replaced_after_a_request_passed_it_explicitly()
    {
        var clock = new FakeTimeProvider();
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = it => it.Path == "/v1/acl/login" ? IssueToken($"{Guid.NewGuid()}") : null;
        using var client = CreateLoginClient(new() { Addresses = { gateway.Address }, TimeProvider = clock });
        var token = await client.GetCurrentTokenAsync();
        clock.Advance(TimeSpan.FromMinutes(1));
        await Assert.ThrowsAsync<PraetorDeniedException>(() =>
            client.Agent.RegisterServiceAsync(new() { Name = "a" }, new() { Token = token })
        );
        Assert.NotEqual(token, await client.GetCurrentTokenAsync());
    }

    [Fact]
    public async Task Request_waits_for_the_next_login_when_a_new_token_is_deleted_at_once()
    {
        var secrets = new Queue<string>([$"{Guid.NewGuid()}", AgentProcess.RootToken]);
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = it => it.Path == "/v1/acl/login" ? IssueToken(secrets.Dequeue()) : null;
        using var client = CreateLoginClient(new() { Addresses = { gateway.Address } });

        var time = System.Diagnostics.Stopwatch.StartNew();
        await client.KeyValue.DeleteAsync("k");
        // Logins are still two seconds apart. A timer may be a tick early.
        Assert.InRange(time.Elapsed, TimeSpan.FromSeconds(1.9), TimeSpan.MaxValue);
    }

    [Fact]
    public async Task Login_goes_to_the_datacenter_of_the_agent()
    {
        await using var gateway = await Gateway.StartAsync(agent);
        gateway.Fault = it => IssueToken($"dc={it.Query["dc"]}");
        using var client = CreateLoginClient(new() { Addresses = { gateway.Address }, Datacenter = "dc2" });
        Assert.Equal("dc=", await client.GetCurrentTokenAsync());
    }

    [Fact]
    public async Task Login_and_the_request_that_waits_for_it_leave_an_agent_that_hangs()
    {
        var clock = new FakeTimeProvider();
        await using var frozen = await Gateway.StartAsync(agent);
        await using var working = await Gateway.StartAsync(agent);
        frozen.Fault = _ => Gateway.HangAsync;
        working.Fault = it => it.Path == "/v1/acl/login" ? IssueToken(AgentProcess.RootToken) : null;
        using var client = CreateLoginClient(
            new()
            {
                Addresses = { frozen.Address, working.Address },
                TimeProvider = clock,
                ConfigureHandler = it => it.ConnectTimeout = Eventually.Limit,
            }
        );
        var arrived = frozen.FaultsAsync(1);
        var write = client.KeyValue.DeleteAsync("k");
        await arrived;
        clock.Advance(TimeSpan.FromSeconds(3));
        await write.WaitAsync(Eventually.Limit);
    }

    private static RequestDelegate IssueToken(string secret) => Gateway.Respond(200, $$"""{"SecretID":"{{secret}}"}""");

    private static PraetorClient CreateLoginClient(PraetorClientOptions options)
    {
        options.Login.AuthMethod = "platform";
        options.Login.BearerTokenProvider = _ => new("proof");
        return new(options);
    }

    private string WriteCertificate(string file, string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.Now.AddDays(-1),
            DateTimeOffset.Now.AddDays(1)
        );
        var path = Path.Combine(_directory, file);
        File.WriteAllText(path, $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}");
        return path;
    }
}
