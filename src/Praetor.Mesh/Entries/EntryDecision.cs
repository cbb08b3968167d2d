using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;

namespace Praetor.Mesh.Entries;

/// <summary>Validates and normalizes the config entry of a client, before the leader proposes it. Pure.</summary>
public static class EntryDecision
{
    // Unknown fields are returned to clients without validation. A field without a JSON form breaks every listing of
    // the kind, and a Go client mistakes a field "name" for the config entry's name. A later version that
    // knows a field would also obey it, although no server has checked its permissions.
    private const string UnknownFields =
        "The entry has a field that this version does not know, which needs mesh:write";

    /// <summary>
    /// Returns the config entry as it will be stored, or an error. Returns null if an equal config entry is stored
    /// already.
    /// </summary>
    /// <param name="entry">As the client sent it.</param>
    /// <param name="entries">The stored config entries to which it will be applied.</param>
    /// <param name="isLimited">See <see cref="EntryLimits.IsLimited"/>.</param>
    public static RpcResult<ConfigEntry?> DecideWrite(ConfigEntry entry, EntrySet entries, bool isLimited)
    {
        if (ConfigEntryKinds.FindWritable(entry.Kind) is not { } kind)
        {
            return RpcError.Invalid(ConfigEntryKinds.InvalidKindText(entry.Kind));
        }

        // The Raft command wraps the config entry in a raw string, so the general check of proposals cannot see its
        // nesting depth.
        if (StoredValues.Validate(entry.Content.Encoded) is { } unstorable)
        {
            return RpcError.Invalid(unstorable);
        }

        // Check this before decoding, because an empty record of one byte can decode to kilobytes.
        if (isLimited && StoredValues.RecordsIn(entry.Content.Encoded) > SizeLimits.ConfigEntries.Objects)
        {
            return RpcError.Invalid(
                SizeLimits.Reject(
                    $"The entry has more than {SizeLimits.ConfigEntries.Objects} records, which needs mesh:write"
                )
            );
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
            fault =
                NameLength.Validate(("Name", normalized.Name))
                ?? kind.Validate(normalized)
                ?? (isLimited && kind.HasUnknownFields(normalized) ? UnknownFields : null);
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

        var present = entries.Find(entry.Kind, normalized.Name);
        return present is not null && ComputeHash(present) == ComputeHash(normalized)
            ? RpcResult.Success<ConfigEntry?>(null)
            : normalized;
    }

    /// <summary>Recomputes the hash, because a Consul leader stores a different one.</summary>
    private static ulong ComputeHash(ConfigEntry entry) => entry.WithHash().Hash;
}
