using System.Text;
using Praetor.Agent.Membership;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Encryption;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Agent.Tests.Membership;

public sealed class KeyringFileTests
{
    private const string Path = "serf/local.keyring";
    private const string First = "AQIDBAUGBwgJCgsMDQ4PEA==";
    private const string Second = "ZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXp7fH1+f4CBgoM=";

    // As Serf's agent left it.
    private const string Captured = "[\n  \"ZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXp7fH1+f4CBgoM=\"\n]";

    private readonly MemoryDisk _disk = new();

    [Fact]
    public async Task Missing_keyring_file_is_created_from_the_configured_key()
    {
        var ring = await KeyringFile.LoadAsync(_disk, Path, Second);

        Assert.Equal([Second], Shown(ring));
        Assert.Equal(Captured, Text());
    }

    [Fact]
    public async Task Key_whose_unused_bits_are_not_zero_is_accepted_as_in_Consul() =>
        Assert.Equal([First], Shown(await KeyringFile.LoadAsync(_disk, Path, First[..^3] + "B==")));

    [Fact]
    public async Task Existing_keyring_file_wins_over_the_configured_key()
    {
        await KeyringFile.SaveAsync(_disk, Path, [Bytes(Second), Bytes(First)]);

        Assert.Equal([Second, First], Shown(await KeyringFile.LoadAsync(_disk, Path, First)));
        Assert.Equal([Second, First], Shown(await KeyringFile.LoadAsync(_disk, Path, "")));
        Assert.Equal($"[\n  \"{Second}\",\n  \"{First}\"\n]", Text());
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData(First, 0)]
    [InlineData(Second, 1)]
    public void Configured_key_that_is_not_in_the_keyring_causes_a_warning_that_omits_the_key(
        string configured,
        int warnings
    )
    {
        using var log = new LogRecorder();
        var (ring, _) = Keyring.Create(Bytes(First), []);

        KeyringFile.WarnAboutOtherKeys(ring, configured, Path, log.CreateLogger("x"));

        Assert.Equal(warnings, log.Lines.Count(static it => it.Text.Contains(Path, StringComparison.Ordinal)));
        Assert.DoesNotContain(log.Lines, it => it.Text.Contains(Second, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("encrypt_verify_incoming = true", false, 1)]
    [InlineData("encrypt_verify_outgoing = true", false, 1)]
    [InlineData("encrypt_verify_incoming = true", true, 0)]
    [InlineData("encrypt_verify_incoming = false", false, 0)]
    [InlineData("encrypt = \"\"", false, 0)]
    public void Agent_warns_if_it_is_to_verify_gossip_and_has_no_key(string setting, bool hasKey, int warnings)
    {
        using var log = new LogRecorder();
        var config = new ScriptedMachine().Load("-dev", "-hcl", setting).Config!;

        KeyringFile.WarnAboutMissingKey(
            hasKey ? Keyring.Create(Bytes(First), []).Ring : null,
            config.Encryption,
            log.CreateLogger("x")
        );

        Assert.Equal(
            warnings,
            log.Lines.Count(static it => it.Text.Contains("not encrypted", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task No_keyring_file_is_written_without_a_key_or_a_disk()
    {
        Assert.Null(await KeyringFile.LoadAsync(_disk, Path, ""));
        Assert.Null(await KeyringFile.LoadAsync(null, Path, ""));
        Assert.Equal([First], Shown(await KeyringFile.LoadAsync(null, Path, First)));
        Assert.False(_disk.FileExists(Path));
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("[1]")]
    [InlineData("[\"no base64\"]")]
    [InlineData("[\"c2hvcnQ=\"]")]
    [InlineData("[\"AQIDBAUGBwgJCgsMDQ4PEA==\"")]
    public async Task Invalid_keyring_file_is_rejected_with_its_path(string text)
    {
        _disk.CreateDirectory("serf");
        using (var file = _disk.OpenAppend(Path))
        {
            file.Append(Encoding.UTF8.GetBytes(text));
        }

        var rejection = await Assert.ThrowsAsync<StorageException>(async () =>
            await KeyringFile.LoadAsync(_disk, Path, First)
        );
        Assert.Contains(Path, rejection.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("c2hvcnQ", rejection.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Keyring_with_the_most_keys_allowed_is_saved_and_loaded()
    {
        var keys = Enumerable
            .Range(0, Keyring.KeysMax)
            .Select(static i => Enumerable.Repeat((byte)i, 32).ToArray())
            .ToList();
        await KeyringFile.SaveAsync(_disk, Path, keys);

        Assert.Equal(keys, (await KeyringFile.LoadAsync(_disk, Path, ""))!.Keys);
    }

    private static byte[] Bytes(string key) => Convert.FromBase64String(key);

    private static IEnumerable<string> Shown(Keyring? ring) => ring!.Keys.Select(Convert.ToBase64String);

    private string Text()
    {
        using var file = _disk.OpenRead(Path);
        var bytes = new byte[file.Length];
        return Encoding.UTF8.GetString(bytes, 0, file.ReadAt(0, bytes));
    }
}
