using System.Security.Cryptography;
using Praetor.Cli.Tests.Running;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Ids;
using Praetor.Model.Recovery;
using Xunit;

namespace Praetor.Cli.Tests.Snapshots;

public sealed class SnapshotDecryptTests : IEntropy, IDisposable
{
    private static readonly RecoveryKey Key = new(SHA256.HashData("key"u8), RecoveryKey.ComputeFingerprint("CA"));
    private static readonly byte[] Plain = new byte[100_000];

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory();

    private string Backup => Path.Combine(_directory.FullName, "backup.snap.age");

    private string Target => Path.Combine(_directory.FullName, "plain.snap");

    [Fact]
    public async Task Backup_is_decrypted_to_a_new_private_file_with_a_key_from_a_Windows_editor()
    {
        await WriteBackupAsync(static it => it);

        var run = await CliRun.RunAsync(["snapshot", "decrypt", Backup, Target], input: $"\uFEFF{Key.Text}\r\n");

        Assert.Equal((0, ""), (run.Exit, run.Error));
        Assert.Equal(Plain, await File.ReadAllBytesAsync(Target, TestContext.Current.CancellationToken));
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(Target) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );
        Assert.Matches(
            "exists already",
            (await CliRun.RunAsync(["snapshot", "decrypt", Backup, Backup], input: Key.Text)).Error
        );
    }

    [Theory]
    [InlineData("truncated", "truncated or damaged")]
    [InlineData("changed", "truncated or damaged")]
    [InlineData("plain", "not encrypted")]
    [InlineData("other key", "another recovery key")]
    public async Task Failure_leaves_no_file(string fault, string error)
    {
        await WriteBackupAsync(it =>
            fault switch
            {
                "truncated" => it[..^1],
                "changed" => [.. it[..^1], (byte)~it[^1]],
                "plain" => Plain,
                _ => it,
            }
        );
        var key = fault == "other key" ? new RecoveryKey(SHA256.HashData("other"u8), Key.Public.CAFingerprint) : Key;

        var run = await CliRun.RunAsync(["snapshot", "decrypt", Backup, Target], input: key.Text);

        Assert.Equal(1, run.Exit);
        Assert.Matches(error, run.Error);
        Assert.Equal([Backup], Directory.GetFiles(_directory.FullName));
    }

    [Fact]
    public async Task Inspect_shows_the_command_that_decrypts()
    {
        await WriteBackupAsync(static it => it);

        Assert.Matches("praetor snapshot decrypt", (await CliRun.RunAsync(["snapshot", "inspect", Backup])).Error);
    }

    public void Dispose() => _directory.Delete(recursive: true);

    void IEntropy.Fill(Span<byte> bytes) => bytes.Fill(7);

    private async Task WriteBackupAsync(Func<byte[], byte[]> change)
    {
        var ended = TestContext.Current.CancellationToken;
        using var file = new MemoryStream();
        await AgeEncryptingStream.EncryptAsync(
            AgeHeader.Create(Key.Public.PublicKey, this),
            file,
            it => it.WriteAsync(Plain, ended).AsTask(),
            ended
        );
        await File.WriteAllBytesAsync(Backup, change(file.ToArray()), ended);
    }
}
