using System.Buffers;
using System.Text;
using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;

namespace Praetor.Cli.ConfigEntries;

/// <summary>A configuration entry that a file defines.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Name">Its name.</param>
/// <param name="Json">What the agent is to write.</param>
internal sealed record ConfigEntryFile(string Kind, string Name, byte[] Json)
{
    /// <summary>Reads an entry in HCL or JSON from a file, or from standard input for <c>-</c>.</summary>
    /// <returns>The entry, or null and the error text.</returns>
    public static async Task<(ConfigEntryFile? Entry, string Fault)> ReadAsync(
        CommandContext context,
        string path,
        CancellationToken cancellationToken
    )
    {
        var source = path == "-" || path.StartsWith('@') ? path : "@" + path;
        var data = await DataArgument.ReadAsync(context, source, cancellationToken);
        if (data.Bytes is not { } bytes)
        {
            return (null, $"Failed to load data: {data.Error}");
        }

        var (entry, fault) = Parse(Encoding.UTF8.GetString(bytes));
        return (entry, $"Failed to decode config entry input: {fault}");
    }

    private static (ConfigEntryFile? Entry, string Fault) Parse(string text)
    {
        if (!HclTree.TryRead(text, out var tree, out var syntax))
        {
            return (null, syntax);
        }

        if (!ConfigEntryText.TryReadKind(tree, out var kind, out var fault))
        {
            return (null, fault);
        }

        var writable = ConfigEntryKinds.Of(kind);
        return ConfigEntryText.TryRead(writable, tree, out var entry, out fault)
            ? (new ConfigEntryFile(kind, writable.Normalize(entry).Name, Encode(entry.WriteJson)), "")
            : (null, fault);
    }

    private static byte[] Encode(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, GoJson.Compact))
        {
            write(json);
        }

        return buffer.WrittenSpan.ToArray();
    }
}
