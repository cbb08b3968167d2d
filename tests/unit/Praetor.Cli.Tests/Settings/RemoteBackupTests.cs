using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Settings;

/// <summary>A plan does not start to send plaintext off the host unless the operator says so.</summary>
public sealed class RemoteBackupTests
{
    private const string Plan = "/v1/praetor/backup-plan";
    private const string CanEncrypt = """{"CanEncrypt":true}""";

    [Theory]
    [InlineData("s3://b", CanEncrypt, "or pass -unencrypted")]
    [InlineData(
        "-aws-s3-endpoint other s3://b",
        """{"CanEncrypt":true,"Plan":{"Location":"s3://b"}}""",
        "or pass -unencrypted"
    )]
    [InlineData("-unencrypted s3://b", """{"Encrypted":true}""", "backup-encryption off")]
    public async Task Plan_is_rejected(string arguments, string stored, string error)
    {
        var run = await CliRun.RunAsync(
            ["settings", "backups", .. arguments.Split(' ')],
            [new($"GET {Plan}", HttpStatusCode.OK, stored)]
        );

        Assert.Equal(1, run.Exit);
        Assert.Matches(error, run.Error);
        Assert.Empty(run.Agent.Surprises);
    }

    [Theory]
    [InlineData("/local", CanEncrypt, "")]
    [InlineData("s3://b", "{}", "")]
    [InlineData("s3://b", """{"CanEncrypt":true,"Encrypted":true}""", "")]
    [InlineData("-retain 5 s3://b", """{"CanEncrypt":true,"Plan":{"Location":"s3://b"}}""", "")]
    [InlineData("-unencrypted s3://b", CanEncrypt, "?unencrypted=true")]
    [InlineData(
        "-unencrypted s3://b",
        """{"Plan":{"Location":"s3://b","Interval":"1h","Retain":30}}""",
        "?unencrypted=true"
    )]
    public async Task Plan_is_stored(string arguments, string stored, string query)
    {
        var run = await CliRun.RunAsync(
            ["settings", "backups", .. arguments.Split(' ')],
            [new($"GET {Plan}", HttpStatusCode.OK, stored), new($"PUT {Plan}{query}", HttpStatusCode.OK, "")]
        );

        Assert.Equal((0, ""), (run.Exit, run.Error));
        Assert.Empty(run.Agent.Surprises.Concat(run.Agent.Missing));
    }
}
