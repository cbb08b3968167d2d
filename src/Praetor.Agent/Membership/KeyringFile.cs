using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Encryption;

namespace Praetor.Agent.Membership;

/// <summary>
/// The keys of a pool on disk: Consul's <c>serf/local.keyring</c> and <c>serf/remote.keyring</c>, a JSON array of
/// base64, the primary key first. The configured key only creates the file. Later the file takes precedence, because
/// keys are rotated while the pool runs.
/// </summary>
internal static partial class KeyringFile
{
    /// <summary>Reads the keyring. Creates the file if there is none and a key is configured.</summary>
    /// <param name="disk">The disk; null if nothing is persisted, so that the configured key is the keyring.</param>
    /// <param name="path">The file.</param>
    /// <param name="configured">The configured key in base64, already validated; empty for none.</param>
    /// <returns>The keyring; null if the pool is not encrypted.</returns>
    /// <exception cref="StorageException">The file cannot be read or written, or is not a keyring.</exception>
    public static async ValueTask<Keyring?> LoadAsync(IDisk? disk, string path, string configured)
    {
        byte[]? first = configured.Length > 0 ? DecodeKey(configured) : null;
        if (disk is null || (first is null && !disk.FileExists(path)))
        {
            return first is null ? null : Make(first, [], path);
        }

        if (!disk.FileExists(path))
        {
            await SaveAsync(disk, path, [first!]); // There is one: see above.
        }

        var keys = Read(disk, path);
        return Make(keys[0], keys.Skip(1), $"{disk.Description}/{path}");
    }

    /// <summary>Warns the operator if the configured key is not in the keyring.</summary>
    public static void WarnAboutOtherKeys(Keyring? ring, string configured, string path, ILogger logger)
    {
        if (
            configured.Length > 0
            && ring is not null
            && !ring.Keys.Any(key => key.AsSpan().SequenceEqual(DecodeKey(configured)))
        )
        {
            LogOtherKeys(logger, path);
        }
    }

    /// <summary>
    /// Warns the operator who has asked for encrypted gossip if neither the configuration nor the file has a key.
    /// </summary>
    public static void WarnAboutMissingKey(Keyring? ring, EncryptionConfig config, ILogger logger)
    {
        foreach (var key in ring is null ? config.VerificationKeysSet : [])
        {
            LogNoKey(logger, key);
        }
    }

    /// <summary>Replaces the file atomically and durably.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static async ValueTask SaveAsync(IDisk disk, string path, IReadOnlyList<byte[]> keys)
    {
        var text = new StringBuilder("[\n");
        for (var i = 0; i < keys.Count; i++)
        {
            text.Append("  \"").Append(Convert.ToBase64String(keys[i])).Append(i + 1 < keys.Count ? "\",\n" : "\"\n");
        }

        text.Append(']');
        disk.CreateDirectory(path[..path.LastIndexOf('/')]);
        await ReplacedFile.WriteAsync(disk, path, Encoding.UTF8.GetBytes(text.ToString()));
    }

    /// <exception cref="StorageException">The file cannot be read, or is not a keyring.</exception>
    public static byte[][] Read(IDisk disk, string path)
    {
        var text = ReplacedFile.ReadUserText(disk, path);
        try
        {
            using var json = JsonDocument.Parse(text);
            byte[][] keys =
            [
                .. json.RootElement.EnumerateArray().Select(static key => DecodeKey(key.GetString() ?? "")),
            ];
            return keys.Length > 0
                ? keys
                : throw new StorageException($"{disk.Description}/{path} contains no gossip key");
        }
        catch (Exception malformed)
            when (malformed is JsonException or InvalidOperationException or JsonFormatException)
        {
            throw new StorageException(
                $"{disk.Description}/{path} is not a valid keyring: {malformed.Message.TrimEnd('.')}. "
                    + "Restore it from another agent in the gossip pool, or remove it to start with the configured key"
            );
        }
    }

    /// <summary>Unlike .NET's decoder, Go's accepts a key whose unused last bits are not zero, as in typed keys.</summary>
    /// <exception cref="JsonFormatException">The text is not valid base64.</exception>
    public static byte[] DecodeKey(string text) => GoBase64.Decode(Encoding.UTF8.GetBytes(text));

    private static Keyring Make(byte[] primary, IEnumerable<byte[]> others, string where)
    {
        var (ring, outcome) = Keyring.Create(primary, others);
        return ring ?? throw new StorageException($"{where}: {Keyring.Describe(outcome)}");
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The configured gossip key is not in {Path}. The agent uses the keys in that file instead. "
            + "To change keys, use `praetor keyring`"
    )]
    private static partial void LogOtherKeys(ILogger logger, string path);

    [LoggerMessage(
        LogLevel.Warning,
        "{Key} = true has no effect without a gossip key, so gossip is not encrypted. Set encrypt to a key from `praetor keygen`"
    )]
    private static partial void LogNoKey(ILogger logger, string key);
}
