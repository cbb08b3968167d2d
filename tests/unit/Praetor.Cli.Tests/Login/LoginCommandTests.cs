using System.Diagnostics;
using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Login;

public sealed class LoginCommandTests
{
    [Theory]
    [InlineData("-type=jwt", "Missing required '-bearer-token-file' flag")]
    [InlineData("-bearer-token-file=/dev/null", "No bearer token found in /dev/null")]
    [InlineData("-bearer-token-file=/no/file", "open /no/file: no such file or directory")]
    [InlineData("-aws-region=eu-west-1", "Missing '-aws-auto-bearer-token' flag")]
    [InlineData("-aws-auto-bearer-token -aws-access-key-id=a", "Missing '-aws-secret-access-key' flag")]
    [InlineData("-aws-auto-bearer-token", "Error with aws-iam auth method: no credentials")]
    public async Task A_login_without_a_credential_says_what_is_missing(string flags, string error)
    {
        var run = await CliRun.RunAsync(["login", "-method=m", "-token-sink-file=sink", .. flags.Split()]);
        Assert.Equal((1, "", $"{error}\n"), (run.Exit, run.Output, run.Error));
    }

    [Theory]
    [InlineData("mkdir", false, true)]
    [InlineData("mkfifo", false, true)]
    [InlineData("touch", false, false)]
    [InlineData("touch", true, true)]
    public async Task A_token_is_destroyed_if_its_sink_is_not_a_regular_file_or_not_durable(
        string createSink,
        bool syncFails,
        bool isDestroyed
    )
    {
        var directory = Directory.CreateTempSubdirectory();
        await File.WriteAllTextAsync($"{directory}/jwt", "jwt", TestContext.Current.CancellationToken);
        using var creation = Process.Start(createSink, [$"{directory}/sink"]);
        await creation.WaitForExitAsync(TestContext.Current.CancellationToken);

        var run = await CliRun.RunAsync(
            [
                "login",
                "-method=m",
                "-token=old",
                $"-bearer-token-file={directory}/jwt",
                $"-token-sink-file={directory}/sink",
            ],
            [
                new("POST /v1/acl/login", HttpStatusCode.OK, """{"SecretID":"new"}"""),
                new("POST /v1/acl/logout", HttpStatusCode.OK, "true"),
            ],
            syncFails: syncFails
        );
        directory.Delete(recursive: true);

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(isDestroyed ? (1, "new") : (0, "old"), (run.Exit, run.Agent.LastHeaders["X-Consul-Token"]));
    }
}
