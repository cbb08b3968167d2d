using System.Buffers;
using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;

namespace Praetor.Cli.ConfigEntries;

/// <summary>A config entry that a file defines.</summary>
/// <param name="Json">The request body for the agent.</param>
/// <param name="Warning">A consequence of the entry that its author may not expect; null if there is none.</param>
public sealed record ConfigEntryFile(string Kind, string Name, byte[] Json, string? Warning)
{
    private const string Permissive = "permissive";

    // The keys of these maps are chosen by the user, so "namespace" is an ordinary key in them.
    private static readonly string[] FreeFormMaps = ["Meta", "Config", "Arguments", "Add", "Set"];

    // The decoder merges the blocks of a map. Other repeated blocks are the items of a list.
    private static readonly RepeatedKeys Repeated = new(
        isMerged: static key =>
            FreeFormMaps.Concat(["Subsets", "Failover"]).Contains(key, StringComparer.OrdinalIgnoreCase),
        isCollected: static _ => false
    );

    /// <summary>Reads an entry in HCL or JSON from a file, or from standard input for <c>-</c>.</summary>
    /// <returns>The entry, or null and the error text.</returns>
    public static async Task<(ConfigEntryFile? Entry, string Fault)> ReadAsync(
        CommandContext context,
        string path,
        CancellationToken cancellationToken
    )
    {
        var source = path == "-" || path.StartsWith('@') ? path : "@" + path;
        var data = await DataArgument.ReadTextAsync(context, source, cancellationToken);
        if (data.Value is not { } text)
        {
            return (null, $"Failed to load data: {data.Error}");
        }

        var (entry, fault) = Parse(text);
        return (entry, $"Failed to decode config entry input: {fault}");
    }

    /// <summary>Returns the entry, or null and the error text.</summary>
    public static (ConfigEntryFile? Entry, string Fault) Parse(string text)
    {
        if (!HclTree.TryRead(text, out var tree, out var syntax))
        {
            return (null, syntax);
        }

        if (Repeated.Validate(tree) is { } repeated)
        {
            return (null, $"{repeated}. Keep one value, and put each config entry into a file of its own");
        }

        if (FindSecondKind(tree) is { } second)
        {
            return (
                null,
                $"At {second.Position}: {second.Key}: set more than once. Put each config entry into a file of its own"
            );
        }

        if (!ConfigEntryText.TryReadKind(tree, out var kind, out var fault))
        {
            return (null, fault);
        }

        var writable = ConfigEntryKinds.Get(kind);
        if (!ConfigEntryText.TryRead(writable, WithoutEmptyTenancy(tree), out var entry, out fault))
        {
            return (null, fault);
        }

        try
        {
            return (new(kind, writable.Normalize(entry).Name, Encode(entry.WriteJson), FindWarning(entry)), "");
        }
        catch (JsonFormatException unwritable)
        {
            // For example, a weight of 1e39 is infinite as a 32-bit number.
            return (null, unwritable.Message);
        }
    }

    /// <summary>A second <c>Kind</c> starts a second config entry, which would be merged into the first.</summary>
    private static ObjectEntry? FindSecondKind(ObjectNode tree) =>
        tree
            .Entries.Where(static it => it.Key.Equals("Kind", StringComparison.OrdinalIgnoreCase))
            .Where(static (it, earlier) => earlier > 0 || it.IsRepeated)
            .FirstOrDefault();

    /// <summary>
    /// Templates produce <c>Namespace = ""</c> and <c>Partition = ""</c>. Consul's command omits both, because the HTTP
    /// API rejects them.
    /// </summary>
    private static ObjectNode WithoutEmptyTenancy(ObjectNode block) =>
        block with
        {
            Entries =
            [
                .. from field in block.Entries
                where
                    !(
                        field.Key.ToUpperInvariant() is "NAMESPACE" or "PARTITION"
                        && field.Value is TextNode { Text: "" } or NullNode
                    )
                select FreeFormMaps.Contains(field.Key, StringComparer.OrdinalIgnoreCase)
                    ? field
                    : field with
                    {
                        Value = WithoutEmptyTenancyWithin(field.Value),
                    },
            ],
        };

    private static ValueNode WithoutEmptyTenancyWithin(ValueNode value) =>
        value switch
        {
            ObjectNode block => WithoutEmptyTenancy(block),
            ListNode list => list with { Items = [.. list.Items.Select(WithoutEmptyTenancyWithin)] },
            _ => value,
        };

    private static string? FindWarning(ConfigEntry entry) =>
        entry.Kind switch
        {
            ConfigEntryKinds.Mesh when entry.As<MeshConfig>().AllowEnablingPermissiveMutualTls =>
                "Services may now switch to permissive mTLS, in which they accept connections without mTLS and without intentions. "
                    + "Turn AllowEnablingPermissiveMutualTLS off when all services are in the mesh.",
            ConfigEntryKinds.ProxyDefaults when entry.As<ProxyDefaults>().MutualTlsMode == Permissive =>
                "With permissive mTLS as the default, services accept connections without mTLS, and intentions do not apply to those connections. "
                    + "Set MutualTLSMode to \"strict\" when all clients are in the mesh.",
            ConfigEntryKinds.ServiceDefaults when entry.As<ServiceDefaults>().MutualTlsMode == Permissive =>
                "With permissive mTLS, this service accepts connections without mTLS, and intentions do not apply to those connections. "
                    + "Set MutualTLSMode to \"strict\" when all of its clients are in the mesh.",
            _ => null,
        };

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
