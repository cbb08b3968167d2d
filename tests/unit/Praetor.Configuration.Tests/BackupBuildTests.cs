using Praetor.Foundation.Backups;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class BackupBuildTests
{
    [Fact]
    public void Keys_of_backups_reach_the_plan()
    {
        var loaded = Load(
            """
            {"interval": "2h", "retain": 5, "s3": {"bucket": "b", "key_prefix": "p", "region": "r", "endpoint": "e", "force_path_style": true,
             "server_side_encryption": true, "kms_key": "k", "access_key_id": "i", "secret_access_key": "hush"}}
            """
        );

        var place = new BackupPlace
        {
            Bucket = "b",
            KeyPrefix = "p",
            Region = "r",
            Endpoint = "e",
            ForcesPathStyle = true,
            IsEncrypted = true,
            KmsKey = "k",
            AccessKeyId = "i",
            SecretAccessKey = "hush",
        };
        Assert.Equal(new BackupPlan(place, TimeSpan.FromHours(2), 5), loaded.Config?.Backups);
        Assert.DoesNotContain("hush", $"{loaded.Config?.Backups}", StringComparison.Ordinal);
    }

    [Fact]
    public void S3_credentials_alone_do_not_define_a_local_backup_plan()
    {
        var config = Load("""{"s3": {"access_key_id": "i", "secret_access_key": "hush"}}""").Config;

        Assert.Equal(new BackupPlace { AccessKeyId = "i", SecretAccessKey = "hush" }, config?.BackupCredentials);
        Assert.Null(config?.Backups);
    }

    [Theory]
    [InlineData("""{"s3": {"access_key_id": "i"}}""", "both its ID and its secret")]
    [InlineData("""{"retain": 5}""", "specify a local path or an S3 bucket")]
    [InlineData("""{"local_path": "/b", "s3": {"bucket": "b"}}""", "specify either")]
    [InlineData("""{"local_path": "/b", "s3": {"server_side_encryption": true}}""", "require a bucket")]
    [InlineData("""{"local_path": "/b", "interval": "0s"}""", "at least 1s")]
    [InlineData("""{"s3": {"bucket": "b", "access_key_id": "i"}}""", "both its ID and its secret")]
    [InlineData("""{"s3": {"bucket": "b", "endpoint": "ftp://e"}}""", "not an HTTP or HTTPS URL")]
    public void Block_that_would_not_give_backups_is_rejected(string block, string error) =>
        Assert.Contains(Load(block).Problems, problem => problem.Text.Contains(error, StringComparison.Ordinal));

    private static ConfigOutcome Load(string block) =>
        new ScriptedMachine().With("a.json", $$"""{"backups": {{block}}}""").Load("-dev", "-config-file=a.json");
}
