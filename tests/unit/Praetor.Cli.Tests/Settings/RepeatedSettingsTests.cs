using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Settings;

public sealed class RepeatedSettingsTests
{
    private const string BackupPlan = "GET /v1/praetor/backup-plan";

    /// <summary>A script that replaced the key at each run would make the operator's saved key useless.</summary>
    [Theory]
    [InlineData("recovery-key", BackupPlan, """{"RecoveryPublicKey":"key"}""")]
    [InlineData("backups off", BackupPlan, "{}")]
    [InlineData("backups -resume", BackupPlan, """{"Paused":false}""")]
    [InlineData("external-checks off", "GET /v1/praetor/external-checks", "{}")]
    public async Task Existing_setting_is_not_written_again(string command, string request, string stored)
    {
        var run = await CliRun.RunAsync(["settings", .. command.Split(' ')], [new(request, HttpStatusCode.OK, stored)]);

        Assert.Equal(0, run.Exit);
        Assert.StartsWith("Nothing to do: ", run.Error, StringComparison.Ordinal);
        Assert.Empty(run.Agent.Surprises);
    }

    [Theory]
    [InlineData("backups off", """{"Plan":{"Location":"/backups"}}""", "PUT /v1/praetor/backup-plan")]
    [InlineData("backups -resume", """{"Paused":true}""", "DELETE /v1/praetor/backup-plan/pause")]
    public async Task Other_backup_setting_is_changed(string command, string stored, string write)
    {
        var run = await CliRun.RunAsync(
            ["settings", .. command.Split(' ')],
            [new(BackupPlan, HttpStatusCode.OK, stored), new(write, HttpStatusCode.OK, "")]
        );

        Assert.Equal((0, ""), (run.Exit, run.Error));
        Assert.Empty(run.Agent.Missing);
    }
}
