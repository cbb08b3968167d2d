using Praetor.Cli.Snapshots;
using Praetor.Cli.Tests.Running;
using Praetor.Foundation.Flags;
using Xunit;

namespace Praetor.Cli.Tests.Snapshots;

public sealed class SnapshotAgentFilesTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-cli-");

    [Fact]
    public void Later_files_override_earlier_files_and_flags_override_both()
    {
        Write(
            "a.json",
            """{"server": true, "snapshot_agent": {"snapshot": {"retain": 3, "lock_key": "a", "service": "s"}}}"""
        );
        Write(
            "b.hcl",
            """snapshot_agent { snapshot { lock_key = "b" } backup_destinations { local = [{ path = "/b" }] } }"""
        );
        Write("notes.txt", "not a configuration file");
        var flags = new GoFlagSet();
        var files = new SnapshotAgentFiles(flags);
        var retain = flags.AddInteger("retain", 30, "");
        var key = flags.AddString("lock-key", "", "");
        var path = flags.AddString("local-path", "", "");
        var warnings = new List<string>();
        flags.Parse(["-retain=7", "-config-dir", _directory.FullName]);

        Assert.Null(files.Apply(static key => key == "server", warnings.Add));

        Assert.Equal((7, "b", "/b"), (retain.Value, key.Value, path.Value));
        Assert.Contains("snapshot.service has no effect", Assert.Single(warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void Token_flag_overrides_the_token_file_of_a_file()
    {
        var path = Write("a.hcl", """snapshot_agent { token_file = "/token" }""");
        var flags = new GoFlagSet();
        var files = new SnapshotAgentFiles(flags);
        var token = flags.AddString("token", "", "");
        var tokenFile = flags.AddString("token-file", "", "");
        flags.Parse(["-token=secret", "-config-file", path]);

        Assert.Null(files.Apply(static key => key == "server", Assert.Fail));

        Assert.Equal(("secret", ""), (token.Value, tokenFile.Value));
    }

    [Theory]
    [InlineData("""google_storage { bucket = "b" }""", "google_storage.bucket: this key is unknown or unsupported")]
    [InlineData("""snapshot { interval = "soon" }""", "snapshot.interval: invalid value")]
    [InlineData("""backup_destinations { local = [{ path = "a" }, { path = "b" }] }""", "one destination")]
    [InlineData("""aws_storage { s3_bucket = "b", s3_enable_kms = true }""", "KMS needs a key")]
    [InlineData("""login { auth_method = "k8s" }""", "a login needs")]
    public async Task Setting_that_cannot_be_obeyed_stops_the_command(string settings, string error)
    {
        var path = Write("a.hcl", $"snapshot_agent {{ {settings} }}");

        var run = await CliRun.RunAsync(["snapshot", "agent", "-config-file", path]);

        Assert.Equal(1, run.Exit);
        Assert.Contains(error, run.Error, StringComparison.Ordinal);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_directory.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }

    public void Dispose() => _directory.Delete(recursive: true);
}
