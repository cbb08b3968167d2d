using System.Net;
using System.Net.Sockets;
using Praetor.EndToEnd.Processes;
using Praetor.EndToEnd.Tls;
using Praetor.TestKit.Login;
using Praetor.TestKit.Wire;

namespace Praetor.EndToEnd.Login;

/// <summary>
/// The command <c>login</c> and the gRPC service, against a real agent, with each type of auth method.
/// </summary>
public sealed class LoginTests(LoginCluster cluster) : IClassFixture<LoginCluster>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("system:serviceaccount:shop:web", "service web-u1.")]
    [InlineData("system:serviceaccount:shop:annotated", "service cart-u1.")]
    [InlineData("system:serviceaccount:other:web", "403 (Permission denied)")]
    [InlineData("system:serviceaccount:shop:revoked", "service account jwt not valid")]
    [InlineData("system:serviceaccount:shop:x/../web", "not a service account")]
    [InlineData("system:node:shop:web", "not a service account")]
    public async Task Kubernetes_reviews_the_token_over_https(string user, string outcome) =>
        Assert.Contains(outcome, await KubernetesLoginAsync(user, cluster.CA), StringComparison.Ordinal);

    [Fact]
    public async Task An_api_server_with_a_certificate_of_another_CA_is_not_trusted()
    {
        using var other = await CertificateFiles.CreateAsync();
        var outcome = await KubernetesLoginAsync(
            "system:serviceaccount:shop:web",
            await File.ReadAllTextAsync(other.CA, Cancel)
        );
        Assert.Matches("tokenreviews: .*(certificate|cert_chain)", outcome);
    }

    [Theory]
    [InlineData("Role", "secret", false, "service web-id1.")]
    [InlineData("User", "secret", false, "service web-id1.")]
    [InlineData("Role", "secret", true, "service web-shop.")]
    [InlineData("User", "secret", true, "service web-shop.")]
    [InlineData("Role", "wrong", false, "403 from sts: SignatureDoesNotMatch")]
    public async Task Aws_verifies_what_the_command_signs_and_the_server_forwards(
        string kind,
        string key,
        bool hasDetails,
        string outcome
    )
    {
        var aws = $"http://127.0.0.1:{cluster.AwsPort}";
        var config = new
        {
            BoundIAMPrincipalARNs = $"arn:aws:iam::1:{kind.ToLowerInvariant()}/{(hasDetails ? "apps/*" : "Web")}",
            EnableIAMEntityDetails = hasDetails,
            IAMEntityTags = hasDetails ? "team" : null,
            ServerIDHeaderValue = "prod",
            STSEndpoint = aws,
            IAMEndpoint = aws,
        };
        var rule = hasDetails
            ? ("entity_path == `/apps/` and entity_tags.team == shop", "${entity_name}-${entity_tags.team}")
            : ("account_id == 1", "${entity_name}-${entity_id}");
        var method = await cluster.AddMethodAsync("aws-iam", config, rule);

        await using var login = cluster.StartLogin(
            method,
            "-aws-auto-bearer-token",
            $"-aws-include-entity={hasDetails}",
            $"-aws-sts-endpoint={aws}",
            "-aws-server-id-header-value=prod",
            $"-aws-access-key-id={kind}",
            $"-aws-secret-access-key={key}",
            "-aws-session-token=a+b/c="
        );
        Assert.Contains(outcome, await cluster.OutcomeAsync(method, login), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_person_signs_in_at_a_real_openid_provider()
    {
        var (port, callbackPort) = (Ports.Free(), Ports.Free());
        var (issuer, redirect) = ($"http://127.0.0.1:{port}", $"http://localhost:{callbackPort}/oidc/callback");
        await using var provider = Program.Start(
            "node",
            ["ui/e2e/clusters/oidc-provider.mjs", $"{port}", redirect],
            Repository.Root
        );
        await provider.WritesAsync($"listening on {issuer}");
        var config = new
        {
            OIDCDiscoveryURL = issuer,
            OIDCClientID = "praetor",
            OIDCClientSecret = "praetor-secret",
            AllowedRedirectURIs = redirect,
            OIDCScopes = "profile",
            ClaimMappings = new { name = "name" },
            ListClaimMappings = new { groups = "groups" },
        };
        var method = await cluster.AddMethodAsync("oidc", config, ("engineering in list.groups", "${value.name}"));
        using var browser = new HttpClient();
        Assert.Equal(
            $$"""[{"Name":"{{method}}","DisplayName":"","Kind":"oidc"}]""",
            await browser.GetStringAsync($"{cluster.Agent.Http.BaseAddress}v1/internal/ui/oidc-auth-methods", Cancel)
        );

        await using var login = cluster.StartLogin(
            method,
            "-type=oidc",
            $"-oidc-callback-listen-addr=localhost:{callbackPort}"
        );
        var printed = await Eventually.HoldsAsync(
            "the command prints the URL",
            () => Task.FromResult(login.Errors),
            static text => text.Contains("S256", StringComparison.Ordinal)
        );
        using var idle = new TcpClient("127.0.0.1", callbackPort);
        using var forged = await browser.GetAsync($"{redirect}?state=forged&code=1", Cancel);
        using var page = await browser.GetAsync(
            printed.Split().Single(word => word.StartsWith(issuer, StringComparison.Ordinal)),
            Cancel
        );
        await browser.GetStringAsync($"{page.RequestMessage!.RequestUri}?user=Ann", Cancel);

        Assert.Equal(HttpStatusCode.NotFound, forged.StatusCode);
        Assert.Equal("service ann.", await cluster.OutcomeAsync(method, login));
    }

    [Fact]
    public async Task The_sink_is_private_and_replaces_a_link_instead_of_writing_through_it()
    {
        var (method, jwt) = await AddJwtMethodAsync();
        var bearerFile = await BearerFileAsync(jwt);
        var directory = Directory.CreateDirectory(Path.GetDirectoryName(cluster.GetSinkPath(method))!);
        File.CreateSymbolicLink(cluster.GetSinkPath(method), bearerFile);

        await using var login = cluster.StartLogin(method, $"-bearer-token-file={bearerFile}");

        Assert.Equal("service web.", await cluster.OutcomeAsync(method, login));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, Assert.Single(directory.GetFiles()).UnixFileMode);
        Assert.Equal($"{jwt}\n", await File.ReadAllTextAsync(bearerFile, Cancel));
    }

    /// <summary>Codes and texts are those of Consul 1.16.</summary>
    [Fact]
    public async Task Server_port_serves_login_and_logout_over_gRPC()
    {
        var (method, jwt) = await AddJwtMethodAsync();
        var (status, reply) = await CallAsync("Login", method, jwt);
        Assert.Equal("0", status);
        var secret = new ProtobufMessage(reply[5..]).Message(1).Text(2);
        Assert.Contains(
            secret,
            await cluster.Agent.Http.GetStringAsync("/v1/acl/tokens", Cancel),
            StringComparison.Ordinal
        );

        Assert.Equal("0", (await CallAsync("Logout", secret)).Status);
        Assert.DoesNotContain(
            secret,
            await cluster.Agent.Http.GetStringAsync("/v1/acl/tokens", Cancel),
            StringComparison.Ordinal
        );
        Assert.Equal("0", (await CallAsync("Logout", secret)).Status);
        Assert.Equal("3 token is required", (await CallAsync("Logout")).Status);
        Assert.Equal(
            "7 Permission denied: token wasn't created via login",
            (await CallAsync("Logout", "anonymous")).Status
        );
        Assert.Equal("3 auth method \"nope\" not found", (await CallAsync("Login", "nope", jwt)).Status);
        Assert.Equal(
            "16 no known key successfully validated the token signature",
            (await CallAsync("Login", method, jwt[..^4])).Status
        );
    }

    private async Task<string> KubernetesLoginAsync(string user, string ca)
    {
        using var signer = new TokenSigner();
        var config = new
        {
            Host = $"127.0.0.1:{cluster.KubernetesPort}",
            CACert = ca,
            ServiceAccountJWT = signer.Sign(new { sub = "reviewer" }),
        };
        var method = await cluster.AddMethodAsync(
            "kubernetes",
            config,
            ("serviceaccount.namespace == shop", "${serviceaccount.name}-${serviceaccount.uid}")
        );
        await using var login = cluster.StartLogin(
            method,
            $"-bearer-token-file={await BearerFileAsync(signer.Sign(new { sub = user }))}"
        );
        return await cluster.OutcomeAsync(method, login);
    }

    private async Task<(string Method, string Jwt)> AddJwtMethodAsync()
    {
        using var signer = new TokenSigner();
        return (
            await cluster.AddMethodAsync("jwt", new { JWTValidationPubKeys = signer.Pem }, ("", "web")),
            signer.Sign(new { iat = 1, exp = uint.MaxValue })
        );
    }

    private async Task<string> BearerFileAsync(string jwt)
    {
        var path = Path.Combine(cluster.Agent.DirectoryPath, Path.GetRandomFileName());
        await File.WriteAllTextAsync(path, $"{jwt}\n", Cancel);
        return path;
    }

    /// <summary>Calls a method with a message whose fields, from number 1, are texts.</summary>
    private async Task<(string Status, byte[] Reply)> CallAsync(string method, params string[] fields)
    {
        byte[] message = [.. fields.SelectMany(static (text, index) => ProtobufMessage.Field(index + 1, text))];
        using var client = new HttpClient(new SocketsHttpHandler { PlaintextStreamFilter = AnnounceGrpcAsync })
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var length = message.Length;
        using var frame = new ByteArrayContent([0, 0, 0, (byte)(length / 256), (byte)(length % 256), .. message]);
        frame.Headers.ContentType = new("application/grpc");
        using var response = await client.PostAsync(
            $"http://127.0.0.1:{cluster.Agent.ServerPort}/hashicorp.consul.acl.ACLService/{method}",
            frame,
            Cancel
        );
        var headers = response
            .Headers.Concat(response.TrailingHeaders)
            .ToDictionary(static it => it.Key.ToLowerInvariant(), static it => it.Value.Single());
        return (
            $"{headers["grpc-status"]} {headers.GetValueOrDefault("grpc-message")}".Trim(),
            await response.Content.ReadAsByteArrayAsync(Cancel)
        );
    }

    private static async ValueTask<Stream> AnnounceGrpcAsync(
        SocketsHttpPlaintextStreamFilterContext context,
        CancellationToken cancellationToken
    )
    {
        await context.PlaintextStream.WriteAsync(new byte[] { 8 }, cancellationToken);
        return context.PlaintextStream;
    }
}
