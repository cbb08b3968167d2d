using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Intentions;

/// <summary>
/// Decides what of a request to change one intention goes into the log. The entry as a whole is validated when the log
/// is applied. Pure.
/// </summary>
/// <param name="view">The leader's state.</param>
/// <param name="permissions">What the caller may do.</param>
/// <param name="now">The time of the change.</param>
internal sealed class IntentionDecision(StateView view, Authorizer permissions, GoTime now)
{
    /// <summary>The change for the log; null if there is nothing to change; or why the request is refused.</summary>
    /// <param name="op">One of the operations of <see cref="IntentionRequest"/>.</param>
    /// <param name="requested">The caller's intention.</param>
    /// <param name="newId">The ID that a created intention gets.</param>
    public RpcResult<IntentionMutation?> Of(string op, Intention requested, string newId)
    {
        var fault =
            requested.SourcePeer.Length > 0
                ? "SourcePeer field is not supported on this endpoint. Use config entries instead"
            : requested.SourceSamenessGroup.Length > 0 ? IntentionEdit.GroupRefused
            : requested.Permissions?.Sum(RecordsIn) > SizeLimits.ConfigEntries.Objects
                ? SizeLimits.Reject($"The intention has more than {SizeLimits.ConfigEntries.Objects} records")
            : NameLength.FaultOf(("SourceName", requested.SourceName), ("DestinationName", requested.DestinationName));
        return op switch
        {
            _ when fault is not null => RpcError.Invalid(fault),
            IntentionRequest.Create => Create(requested, newId),
            IntentionRequest.Update => Update(requested),
            IntentionRequest.Upsert => Upsert(requested),
            IntentionRequest.Delete => requested.ID.Length > 0 ? DeleteById(requested.ID) : DeleteByName(requested),
            _ => RpcError.Invalid($"Invalid Intention operation: {op}"),
        };
    }

    /// <summary>As for a whole entry: one byte of an empty record costs kilobytes when the entry is made.</summary>
    private static int RecordsIn(PermissionRule rule) =>
        1
        + (rule.Http?.Header?.Count ?? 0)
        + (rule.Jwt?.Providers?.Sum(static it => 1 + (it.VerifyClaims?.Count ?? 0)) ?? 0);

    private RpcResult<IntentionMutation?> Create(Intention requested, string id) =>
        (
            DenialOf(requested.DestinationName)
            ?? ErrorOf(
                requested.ID.Length > 0
                    ? "ID must be empty when creating a new intention"
                    : IntentionRules.FaultOfLegacy(requested)
            )
        )
        ?? RpcResult.Of<IntentionMutation?>(
            new()
            {
                Destination = new ServiceName { Name = requested.DestinationName },
                Value = new(LegacySourceOf(requested with { ID = id })),
            }
        );

    private RpcResult<IntentionMutation?> Update(Intention requested)
    {
        if (!Stored(requested.ID, "modify").TryGet(out var stored, out var error))
        {
            return error;
        }

        var fault =
            stored.DestinationName != requested.DestinationName
                ? "Cannot modify Destination partition/namespace/name for an intention once it exists."
                : IntentionRules.FaultOfLegacy(requested);
        return ErrorOf(fault)
            ?? RpcResult.Of<IntentionMutation?>(
                new() { ID = requested.ID, Value = new(LegacySourceOf(requested with { ID = stored.ID })) }
            );
    }

    private RpcResult<IntentionMutation?> Upsert(Intention requested)
    {
        var entry = EntryOf(requested.DestinationName);
        var fault =
            requested.ID.Length > 0 ? "ID must not be specified"
            : requested.Meta is not { Count: > 0 } meta ? null
            : entry is null ? "Meta must not be specified"
            : entry.Meta?.Count == meta.Count && !meta.Except(entry.Meta).Any() ? null
            : "Meta must not be specified, or should be unchanged during an update.";
        return (DenialOf(requested.DestinationName) ?? ErrorOf(fault ?? FaultOfPeer(requested)))
            ?? RpcResult.Of<IntentionMutation?>(
                ByName(requested) with
                {
                    Value = new(IntentionSet.SourceOf(requested)),
                }
            );
    }

    private RpcResult<IntentionMutation?> DeleteById(string id) =>
        Stored(id, "delete").Error ?? RpcResult.Of<IntentionMutation?>(new() { ID = id });

    private RpcResult<IntentionMutation?> DeleteByName(Intention requested)
    {
        var ends = new IntentionQueryExact
        {
            SourceName = requested.SourceName,
            DestinationName = requested.DestinationName,
        };
        var exists = view.IntentionBetween(null, ends) is not null;
        return (DenialOf(requested.DestinationName) ?? ErrorOf(exists ? FaultOfPeer(requested) : null))
            ?? RpcResult.Of<IntentionMutation?>(exists ? ByName(requested) : null);
    }

    /// <summary>The intention with an ID, if the caller may change it.</summary>
    private RpcResult<Intention> Stored(string id, string verb) =>
        id.Length > 0 && UuidText.FaultOfLookup(id, "config entry") is { } fault
            ? RpcError.Invalid($"Intention lookup failed: {fault}")
        : view.IntentionWithId(null, id) is not { } stored
            ? RpcError.Invalid($"Cannot {verb} non-existent intention: '{id}'")
        : DenialOf(stored.DestinationName) ?? RpcResult.Of(stored);

    /// <summary>
    /// Entries are found without regard to case, and rules match exact names: the stored name decides too.
    /// </summary>
    private RpcError? DenialOf(string destination) =>
        destination.Length > 0
        && permissions.Allows(AclResource.Intention, AclAccess.Write, destination)
        && permissions.Allows(AclResource.Intention, AclAccess.Write, EntryOf(destination)?.Name ?? destination)
            ? null
            : RpcError.PermissionDenied;

    /// <summary>
    /// Servers apply the change to the first source of the name, as Consul 1.16 does, so it must not be that of a peer
    /// or a group.
    /// </summary>
    private string? FaultOfPeer(Intention requested) =>
        EntryOf(requested.DestinationName)?.Sources?.FirstOrDefault(it => it.Name == requested.SourceName) switch
        {
            { Peer: [_, ..] peer } =>
                $"The peer {GoQuote.Quote(peer)} has a source of the same name. Use config entries instead",
            { SamenessGroup: [_, ..] group } =>
                $"The sameness group {GoQuote.Quote(group)} has a source of the same name. Use config entries instead",
            _ => null,
        };

    private ServiceIntentions? EntryOf(string destination) =>
        view.ConfigEntry(null, ConfigEntryKinds.ServiceIntentions, destination).Value?.As<ServiceIntentions>();

    /// <summary>An update keeps the stored time of creation when it is applied.</summary>
    private IntentionSource LegacySourceOf(Intention requested) =>
        IntentionSet.SourceOf(
            requested with
            {
                SourceType = IntentionSource.ConsulType,
                CreatedAt = now,
                UpdatedAt = now,
            }
        );

    private static IntentionMutation ByName(Intention requested) =>
        new()
        {
            Destination = new ServiceName { Name = requested.DestinationName },
            Source = new ServiceName { Name = requested.SourceName },
        };

    private static RpcError? ErrorOf(string? fault) => fault is null ? null : RpcError.Invalid(fault);
}
