using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries;

/// <summary>Parses config entries from request bodies, files and the agent's configuration.</summary>
public static class ConfigEntryText
{
    /// <summary>Reads the kind. If it is missing or unknown, fails with Consul's error text.</summary>
    public static bool TryReadKind(
        ValueNode text,
        [NotNullWhen(true)] out string? kind,
        [NotNullWhen(false)] out string? fault
    )
    {
        (kind, fault) = text switch
        {
            NullNode or ObjectNode => ReadKind(text as ObjectNode ?? ObjectNode.Empty),
            _ => (null, $"'' expected a map, got '{text.GoKind}'"),
        };
        return kind is not null;
    }

    /// <summary>Reads a config entry of a known kind, or fails with Consul's error text.</summary>
    public static bool TryRead(
        ConfigEntryKind kind,
        ObjectNode text,
        [NotNullWhen(true)] out ConfigEntry? entry,
        [NotNullWhen(false)] out string? fault
    )
    {
        var fields = text with
        {
            Entries =
            [
                .. text.Entries.Where(field =>
                    !IsKind(field)
                    && !IsIndex(field)
                    && !IsDefaultPartition(kind, field)
                    && !IsDerivedProtocol(kind, field)
                ),
            ],
        };
        DecodeErrors errors;
        try
        {
            entry = kind.Read(fields, out errors);
        }
        catch (WireFormatException)
        {
            // The fields are converted through msgpack, whose reader can fail here only if they nest too deeply.
            (entry, fault) = (null, StoredValues.TooDeep);
            return false;
        }

        fault = Validate(kind.Name, errors);
        if (fault is not null)
        {
            entry = null;
        }

        return entry is not null;
    }

    private static string? Validate(string kind, DecodeErrors errors)
    {
        if (errors.WrongValuesText is { Length: > 0 } wrong)
        {
            return wrong;
        }

        if (errors.UnknownKeys is { Count: > 0 } unknown)
        {
            return MultiError.Format(MultiError.First(unknown.Select(path => InvalidKeyText(kind, path))));
        }

        return null;
    }

    private static (string? Kind, string? Fault) ReadKind(ObjectNode text) =>
        text.Entries.LastOrDefault(IsKind)?.Value switch
        {
            null => (null, "Payload does not contain a kind/Kind key at the top level"),
            TextNode { Text: var kind } when ConfigEntryKinds.All.Contains(kind) => (kind, null),
            TextNode { Text: var kind } => (null, ConfigEntryKinds.InvalidKindText(kind)),
            _ => (null, "Kind value in payload is not a string"),
        };

    /// <summary>Consul looks for these two spellings only.</summary>
    private static bool IsKind(ObjectEntry field) => field.Key is "Kind" or "kind";

    /// <summary>Clients send back what they have read, with the indexes.</summary>
    private static bool IsIndex(ObjectEntry field) => field.Key is "CreateIndex" or "ModifyIndex";

    /// <summary>
    /// The files of sameness groups were written for Consul Enterprise, so they name a partition. For other kinds,
    /// Consul's free edition rejects the field too.
    /// </summary>
    private static bool IsDefaultPartition(ConfigEntryKind kind, ObjectEntry field) =>
        kind.Name == ConfigEntryKinds.SamenessGroup
        && field.Key.Equals("Partition", StringComparison.OrdinalIgnoreCase)
        && field.Value is TextNode { Text: "" or "default" };

    /// <summary>Consul accepts this field, and replaces its value with the protocol in <c>Config</c>.</summary>
    private static bool IsDerivedProtocol(ConfigEntryKind kind, ObjectEntry field) =>
        kind.Name == ConfigEntryKinds.ProxyDefaults && field.Key.Equals("Protocol", StringComparison.OrdinalIgnoreCase);

    private static string InvalidKeyText(string kind, string path)
    {
        var text = $"invalid config key {GoQuote.Quote(path)}";
        if (UnsupportedFields.Has(kind, path[(path.LastIndexOf('.') + 1)..]))
        {
            return text
                + ": this field of newer Consul versions is unsupported in Praetor. Remove it or leave it empty";
        }

        return path.EndsWith("namespace", StringComparison.OrdinalIgnoreCase)
            ? text + ", namespaces are a consul enterprise feature"
            : text;
    }
}
