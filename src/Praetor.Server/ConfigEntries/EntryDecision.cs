using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.State;

namespace Praetor.Server.ConfigEntries;

/// <summary>Decides what of a client's configuration entry goes into the log. Pure.</summary>
internal static class EntryDecision
{
    /// <summary>The entry as it is stored; null if the state has one that says the same; or why it is refused.</summary>
    /// <param name="entry">As the client sent it.</param>
    /// <param name="view">The state on which it will be applied.</param>
    /// <param name="recordsMax">See <see cref="EntryLimits.RecordsMax"/>.</param>
    public static RpcResult<ConfigEntry?> OfWrite(ConfigEntry entry, StateView view, int recordsMax)
    {
        if (ConfigEntryKinds.FindWritable(entry.Kind) is not { } kind)
        {
            return RpcError.Invalid(ConfigEntryKinds.InvalidKindText(entry.Kind));
        }

        // In its command the entry is a raw string, so the check of all proposals does not see its levels.
        if (StoredValues.FaultOf(entry.Content.Encoded) is { } unstorable)
        {
            return RpcError.Invalid(unstorable);
        }

        if (StoredValues.RecordsIn(entry.Content.Encoded) > recordsMax)
        {
            return RpcError.Invalid($"The entry has more than {recordsMax} records, which needs mesh:write");
        }

        if (entry.HasRepeatedKey())
        {
            return RpcError.Invalid("The entry has a key twice");
        }

        ConfigEntry normalized;
        string? fault;
        try
        {
            normalized = kind.Normalize(entry);
            fault = NameLength.FaultOf(("Name", normalized.Name)) ?? kind.FaultOf(normalized);

            // Fields that no record has are first read here. One that has no JSON would break every listing of the kind.
            using var json = new Utf8JsonWriter(Stream.Null, GoJson.Compact);
            normalized.WriteJson(json);
        }
        catch (WireFormatException malformed)
        {
            // The entry came from another agent, and is only decoded here.
            return RpcError.Invalid(malformed.Message);
        }

        if (fault is not null)
        {
            return RpcError.Invalid(fault);
        }

        var present = view.ConfigEntry(null, entry.Kind, normalized.Name).Value;
        return present is not null && HashOf(present) == HashOf(normalized)
            ? RpcResult.Of<ConfigEntry?>(null)
            : normalized;
    }

    /// <summary>Computed again: a leader of Consul has stored another hash.</summary>
    private static ulong HashOf(ConfigEntry entry) => entry.WithHash().Hash;
}
