using System.Buffers;
using System.Text.Json;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Journal;
using Praetor.Model.Json;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Filters and redacts journal events for one caller. Reading an event requires the current permission to read its
/// object. Pure.
/// </summary>
internal sealed class EventDisclosure(JournalRequest request, Authorizer permissions, AclSettings acl, StateView state)
{
    private readonly bool _readsAcl = permissions.Allows(AclResource.Acl, AclAccess.Read, "");

    public bool CanRead(JournalEvent it) =>
        EventGroups.Get(it.Kind, hasValues: false) switch
        {
            // A request without a key name amounts to listing keys, so it may need the list permission.
            EventGroup.Keys => permissions.Allows(
                AclResource.Key,
                acl.EnableKeyListPolicy && request.Name.IsEmpty ? AclAccess.List : AclAccess.Read,
                it.Name.Span
            ),
            EventGroup.Catalog => permissions.CanReadNode(it.Node)
                && (it.Service.Length == 0 || permissions.CanReadService(it.Service)),
            EventGroup.ConfigEntries => KindAndName(it) is [var kind, var name]
                && permissions.RequireEntryRead(kind, name) is null,
            EventGroup.Cluster => permissions.Allows(AclResource.Operator, AclAccess.Read, ""),
            _ => _readsAcl,
        };

    public JournalEvent Shown(JournalEvent it) =>
        it with
        {
            Author = _readsAcl ? FindAuthor(it) : "",
            AuthMethod = _readsAcl ? it.AuthMethod : "",
            Subject = _readsAcl ? it.Subject : "",
            HasValues = it.HasValues && CanReadValues(it),
            Before = Shown(it, it.Before),
            After = Shown(it, it.After),
        };

    /// <summary>An event without a recorded description gets the token's current one.</summary>
    private string FindAuthor(JournalEvent it) =>
        it is { Author: "", AccessorID: not "" }
            ? ChangeEvents.Shortened(state.AclTokenByAccessor(it.AccessorID)?.Description ?? "")
            : it.Author;

    private static string[] KindAndName(JournalEvent entry) => entry.Name.ToString().Split('/', 2);

    /// <summary>
    /// Past values of <c>proxy-defaults</c> require <c>mesh:write</c>, although any client can read the current value.
    /// Otherwise a secret that an operator has removed from the config entry would stay public.
    /// </summary>
    private bool CanReadValues(JournalEvent it) =>
        it.Kind != JournalKinds.ConfigEntry
        || KindAndName(it)[0] != ConfigEntryKinds.ProxyDefaults
        || permissions.Allows(AclResource.Mesh, AclAccess.Write, "");

    private JournalValue? Shown(JournalEvent it, JournalValue? value) =>
        !request.Values || value is null || !CanReadValues(it)
            ? null
            : it.Kind switch
            {
                JournalKinds.ConfigEntry or JournalKinds.Intention => ToJson(KindAndName(it)[0], value),
                JournalKinds.Token => ToJson<AclToken>(value),
                JournalKinds.Role => ToJson<AclRole>(value),
                JournalKinds.BindingRule => ToJson<AclBindingRule>(value),
                _ => value,
            };

    private static JournalValue ToJson<T>(JournalValue record)
        where T : IWireRecord<T>, IJsonRecord<T> =>
        new() { Value = GoJson.Encode(WireRecords.Decode<T>(record.Value), GoJson.Pretty) };

    private static JournalValue ToJson(string kind, JournalValue entry)
    {
        var output = new ArrayBufferWriter<byte>();
        try
        {
            using var json = new Utf8JsonWriter(output, GoJson.Compact);
            ConfigEntry.FromBytes(kind, entry.Value).WriteJson(json);
        }
        catch (WireFormatException)
        {
            // A config entry from a restored snapshot may be decoded here for the first time. A decoding error must not
            // hide the other events.
            return JournalValue.Empty;
        }

        return new() { Value = output.WrittenSpan.ToArray() };
    }
}
