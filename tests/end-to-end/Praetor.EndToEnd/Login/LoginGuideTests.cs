using System.Text.Json;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit.Login;

namespace Praetor.EndToEnd.Login;

/// <summary>
/// Runs each block of commands of the guide to auth methods, with the addresses of the test's providers.
/// </summary>
public sealed class LoginGuideTests(LoginCluster cluster) : IClassFixture<LoginCluster>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Jwt_example_logs_in_and_out()
    {
        using var signer = new TokenSigner();
        var claims = new
        {
            iss = "https://ci.example.com",
            aud = "praetor",
            iat = 1,
            exp = uint.MaxValue,
            project = "shop",
            groups = (string[])["deploy"],
        };
        await File.WriteAllTextAsync(Path.Combine(cluster.Agent.DirectoryPath, "job.jwt"), signer.Sign(claims), Cancel);

        var output = await FollowAsync(
            "-type jwt",
            (
                "\"JWKSURL\": \"https://ci.example.com/jwks.json\"",
                $"\"JWTValidationPubKeys\": [{JsonSerializer.Serialize(signer.Pem)}]"
            )
        );

        Assert.Contains("shop (Datacenters: all)", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Kubernetes_example_logs_in()
    {
        using var signer = new TokenSigner();
        var account = signer.Sign(new { sub = "system:serviceaccount:shop:web" });
        await File.WriteAllTextAsync(Path.Combine(cluster.Agent.DirectoryPath, "pod.jwt"), account, Cancel);
        await File.WriteAllTextAsync(Path.Combine(cluster.Agent.DirectoryPath, "ca.crt"), cluster.CA, Cancel);

        await FollowAsync(
            "-type kubernetes",
            ("10.0.0.1:6443", $"127.0.0.1:{cluster.KubernetesPort}"),
            ("$REVIEWER_TOKEN", signer.Sign(new { sub = "reviewer" })),
            ("/run/secrets/kubernetes.io/serviceaccount/token", "pod.jwt"),
            RuleBeforeLogin("k8s")
        );
    }

    [Fact]
    public async Task Aws_example_logs_in()
    {
        var aws = $"http://127.0.0.1:{cluster.AwsPort}";

        await FollowAsync(
            "-type aws-iam",
            ("123456789012:role/web\"],", $"1:role/Web\"], \"STSEndpoint\": \"{aws}\","),
            RuleBeforeLogin("aws"),
            (
                "praetor login",
                $"AWS_ACCESS_KEY_ID=Role AWS_SECRET_ACCESS_KEY=secret praetor login -aws-sts-endpoint {aws}"
            )
        );
    }

    [Fact]
    public async Task Oidc_example_logs_in()
    {
        var (port, callback) = (Ports.Free(), $"localhost:{Ports.Free()}");
        await using var provider = Program.Start(
            "node",
            ["ui/e2e/clusters/oidc-provider.mjs", $"{port}", $"http://{callback}/oidc/callback"],
            Repository.Root
        );
        await provider.WritesAsync($"listening on http://127.0.0.1:{port}");
        var browser = Path.Combine(cluster.Agent.DirectoryPath, "browser");
        await File.WriteAllTextAsync(
            browser,
            """
            #!/bin/sh
            page=$(curl -sL -b cookies -c cookies -o /dev/null -w '%{url_effective}' "$1")
            curl -sL -b cookies -c cookies -o /dev/null "$page?user=Ann"
            """,
            Cancel
        );

        await FollowAsync(
            "-type oidc",
            ("https://id.example.com", $"http://127.0.0.1:{port}"),
            ("\"...\"", "\"praetor-secret\""),
            ("localhost:8550", callback),
            RuleBeforeLogin("sso"),
            (
                "praetor login",
                $"chmod +x browser; BROWSER={browser} praetor login -oidc-callback-listen-addr {callback}"
            )
        );
    }

    /// <summary>The guide leaves the binding rule to the reader, except in its first example.</summary>
    private static (string, string) RuleBeforeLogin(string method) =>
        (
            "praetor login",
            $"praetor acl binding-rule create -method {method} -bind-type service -bind-name web\npraetor login"
        );

    /// <summary>
    /// Runs the block that has the phrase, with these replacements, and returns its output. Each command must succeed.
    /// </summary>
    private async Task<string> FollowAsync(string phrase, params (string Old, string New)[] changes)
    {
        var guide = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs/howto/log-in-with-an-auth-method.md"),
            Cancel
        );
        var block = guide
            .Split("```")
            .Single(it =>
                it.StartsWith("sh\n", StringComparison.Ordinal) && it.Contains(phrase, StringComparison.Ordinal)
            );
        var commands = changes.Aggregate(
            block[3..],
            static (text, it) => text.Replace(it.Old, it.New, StringComparison.Ordinal)
        );
        await using var shell = Program.Start(
            "bash",
            ["-ec", $"praetor() {{ \"$0\" \"$@\"; }}\n{commands}", Repository.Binary],
            cluster.Agent.DirectoryPath,
            new Dictionary<string, string>
            {
                ["CONSUL_HTTP_ADDR"] = $"127.0.0.1:{cluster.Agent.HttpPort}",
                ["CONSUL_HTTP_TOKEN"] = LoginCluster.Management,
            }
        );
        await shell.ExitedAsync(TimeSpan.FromMinutes(2));
        Assert.True(shell.ExitCode == 0, shell.Errors);
        return shell.Output;
    }
}
