using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Converts a changed record to a journal event. No other code copies records into the journal, so this class must omit
/// the secrets. Pure.
/// </summary>
/// <remarks>
/// Records stay in msgpack until they are read, because a conversion to JSON can fail and the apply loop must not fail.
/// </remarks>
internal static class ChangeEvents
{
    // Enough for the reason in a check's output.
    private const int DetailLengthMax = 1024;

    /// <summary>
    /// Returns the event without its position, time and author, or null if the journal ignores the change.
    /// </summary>
    public static JournalEvent? FromChange(RecordChange change, KeptKeys kept) =>
        (change.After ?? change.Before) switch
        {
            DirEntry key => FromKey(change, key, kept),
            HealthCheck { PeerName: "" } check => CatalogEvents.FromCheck(change, check),
            NodeService { PeerName: "" } service => CatalogEvents.FromService(change, service),
            Node { PeerName: "" } node => CatalogEvents.FromNode(change, node),
            ConfigEntry { Kind: not ConfigEntryKinds.BoundApiGateway } entry => FromEntry(change, entry),
            AclToken token => WithValues<AclToken>(
                Named(change, JournalKinds.Token, token.AccessorID, token.Description),
                change,
                static it => Encoded(it with { SecretID = "", Hash = null })
            ),
            AclPolicy policy => WithValues<AclPolicy>(
                Named(change, JournalKinds.Policy, policy.ID, policy.Name),
                change,
                static it => new() { Value = Encoding.UTF8.GetBytes(it.Rules) }
            ),
            AclRole role => WithValues<AclRole>(
                Named(change, JournalKinds.Role, role.ID, role.Name),
                change,
                static it => Encoded(it with { Hash = null })
            ),
            AclBindingRule rule => WithValues<AclBindingRule>(
                Named(change, JournalKinds.BindingRule, rule.ID, rule.AuthMethod),
                change,
                Encoded
            ),
            // Omit the auth method's configuration, which contains credentials.
            AclAuthMethod method => Named(change, JournalKinds.AuthMethod, method.Name, method.Type),
            SystemMetadataEntry { Key: KeptKeys.MetadataKey } it => Named(
                change,
                JournalKinds.Journal,
                "prefixes",
                it.Value
            ) with
            {
                Action = "updated",
            },
            SystemMetadataEntry entry => SettingEvents.FromMetadata(change, entry),
            StoredRecord<CARoot> => SettingEvents.FromRoot(
                change,
                (change.Before as StoredRecord<CARoot>)?.Value,
                (change.After as StoredRecord<CARoot>)?.Value
            ),
            _ => null,
        };

    public static string GetAction(RecordChange change) =>
        change.Before is null ? "created"
        : change.After is null ? "deleted"
        : "updated";

    public static string Shortened(string detail) =>
        detail.Length <= DetailLengthMax
            ? detail
            : $"{detail.AsSpan(0, DetailLengthMax - (char.IsLowSurrogate(detail[DetailLengthMax]) ? 1 : 0))}...";

    private static JournalEvent FromKey(RecordChange change, DirEntry key, KeptKeys kept)
    {
        var hasSameHolder = key.Session == ((change.Before as DirEntry)?.Session ?? "");
        var named = new JournalEvent
        {
            Kind = JournalKinds.Key,
            Name = key.Key,
            Action =
                hasSameHolder ? GetAction(change)
                : key.Session.Length > 0 ? "locked"
                : "unlocked",
        };
        return kept.Includes(key.Key)
            ? WithValues<DirEntry>(
                named,
                change,
                static it =>
                    new()
                    {
                        Value = it.Value,
                        Flags = it.Flags,
                        Temporary = it.Session.Length > 0 || it.ExpiresAt is not null,
                    }
            )
            : named;
    }

    private static JournalEvent? FromEntry(RecordChange change, ConfigEntry entry)
    {
        var named = new JournalEvent
        {
            Kind = entry.Kind == ConfigEntryKinds.ServiceIntentions ? JournalKinds.Intention : JournalKinds.ConfigEntry,
            Action = GetAction(change),
            Name = $"{entry.Kind}/{entry.Name}",
            Service = ConfigEntryPermissions.IsOfService(entry.Kind) ? entry.Name : "",
        };
        var whole = WithValues<ConfigEntry>(named, change, static it => new() { Value = it.ToBytes() });
        var mayHoldKeys = entry.Kind is ConfigEntryKinds.InlineCertificate or ConfigEntryKinds.JwtProvider;
        return whole.Before?.SameContent(whole.After) == true ? null
            : mayHoldKeys ? named
            : whole;
    }

    public static JournalEvent Named(RecordChange change, string kind, ByteString name, string detail) =>
        new()
        {
            Kind = kind,
            Action = GetAction(change),
            Name = name,
            Detail = Shortened(detail),
        };

    private static JournalEvent WithValues<T>(JournalEvent named, RecordChange change, Func<T, JournalValue> valueOf) =>
        named with
        {
            HasValues = true,
            Before = change.Before is T before ? valueOf(before) : null,
            After = change.After is T after ? valueOf(after) : null,
        };

    private static JournalValue Encoded<T>(T record)
        where T : IWireRecord<T> => new() { Value = WireRecords.Encode(record) };
}
