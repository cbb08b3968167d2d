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
/// Authorizes and validates a request that changes one intention, and returns the mutation for the Raft log. The
/// servers validate the whole config entry when they apply the log. Pure.
/// </summary>
/// <param name="view">The leader's state.</param>
/// <param name="permissions">The permissions of the request's ACL token.</param>
/// <param name="now">The time of the change.</param>
internal sealed class IntentionDecision(StateView view, Authorizer permissions, GoTime now)
{
    /// <summary>Returns the mutation for the log, or an error. Returns null if there is nothing to change.</summary>
    /// <param name="op">One of the operations of <see cref="IntentionRequest"/>.</param>
    /// <param name="requested">The intention in the request.</param>
    /// <param name="newId">The ID that a created intention gets.</param>
    public RpcResult<IntentionMutation?> Decide(string op, Intention requested, string newId)
    {
        if (ValidateFields(requested) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        return op switch
        {
            IntentionRequest.Create => Create(requested, newId),
            IntentionRequest.Update => Update(requested),
            IntentionRequest.Upsert => Upsert(requested),
            IntentionRequest.Delete => requested.ID.Length > 0 ? DeleteById(requested.ID) : DeleteByName(requested),
            _ => RpcError.Invalid($"Invalid Intention operation: {op}"),
        };
    }

    private static string? ValidateFields(Intention requested)
    {
        if (requested.SourcePeer.Length > 0)
        {
            return "SourcePeer field is not supported on this endpoint. Use config entries instead";
        }

        if (requested.SourceSamenessGroup.Length > 0)
        {
            return IntentionEdit.GroupRejected;
        }

        if (requested.Permissions?.Sum(RecordsIn) > SizeLimits.ConfigEntries.Objects)
        {
            return SizeLimits.Reject($"The intention has more than {SizeLimits.ConfigEntries.Objects} records");
        }

        return NameLength.Validate(
            ("SourceName", requested.SourceName),
            ("DestinationName", requested.DestinationName)
        );
    }

    /// <summary>
    /// Counts the nested records. Their number is limited, because an empty record takes one byte in the request and
    /// kilobytes after decoding.
    /// </summary>
    private static int RecordsIn(PermissionRule rule) =>
        1
        + (rule.Http?.Header?.Count ?? 0)
        + (rule.Jwt?.Providers?.Sum(static it => 1 + (it.VerifyClaims?.Count ?? 0)) ?? 0);

    private RpcResult<IntentionMutation?> Create(Intention requested, string id)
    {
        if (Authorize(requested.DestinationName) is { } denial)
        {
            return denial;
        }

        if (requested.ID.Length > 0)
        {
            return RpcError.Invalid("ID must be empty when creating a new intention");
        }

        if (IntentionRules.ValidateLegacy(requested) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        return new IntentionMutation
        {
            Destination = new ServiceName { Name = requested.DestinationName },
            Value = new(ToLegacySource(requested with { ID = id })),
        };
    }

    private RpcResult<IntentionMutation?> Update(Intention requested)
    {
        if (!Stored(requested.ID, "modify").TryGet(out var stored, out var error))
        {
            return error;
        }

        var fault =
            stored.DestinationName != requested.DestinationName
                ? "Cannot modify Destination partition/namespace/name for an intention once it exists."
                : IntentionRules.ValidateLegacy(requested);
        return ToError(fault)
            ?? RpcResult.Success<IntentionMutation?>(
                new() { ID = requested.ID, Value = new(ToLegacySource(requested with { ID = stored.ID })) }
            );
    }

    private RpcResult<IntentionMutation?> Upsert(Intention requested)
    {
        if (Authorize(requested.DestinationName) is { } denial)
        {
            return denial;
        }

        var fault = ValidateUpsert(requested, FindEntry(requested.DestinationName)) ?? ValidatePeer(requested);
        if (fault is not null)
        {
            return RpcError.Invalid(fault);
        }

        return ByName(requested) with
        {
            Value = new(IntentionSet.ToSource(requested)),
        };
    }

    private static string? ValidateUpsert(Intention requested, ServiceIntentions? entry)
    {
        if (requested.ID.Length > 0)
        {
            return "ID must not be specified";
        }

        if (requested.Meta is not { Count: > 0 } meta)
        {
            return null;
        }

        if (entry is null)
        {
            return "Meta must not be specified";
        }

        if (entry.Meta?.Count == meta.Count && !meta.Except(entry.Meta).Any())
        {
            return null;
        }

        return "Meta must not be specified, or should be unchanged during an update.";
    }

    private RpcResult<IntentionMutation?> DeleteById(string id) =>
        Stored(id, "delete").Error ?? RpcResult.Success<IntentionMutation?>(new() { ID = id });

    private RpcResult<IntentionMutation?> DeleteByName(Intention requested)
    {
        if (Authorize(requested.DestinationName) is { } denial)
        {
            return denial;
        }

        var ends = new IntentionQueryExact
        {
            SourceName = requested.SourceName,
            DestinationName = requested.DestinationName,
        };
        if (view.IntentionBetween(null, ends) is null)
        {
            return RpcResult.Success<IntentionMutation?>(null);
        }

        return ToError(ValidatePeer(requested)) ?? RpcResult.Success<IntentionMutation?>(ByName(requested));
    }

    /// <summary>Returns the intention with the ID, or an error if the token may not change it.</summary>
    private RpcResult<Intention> Stored(string id, string verb)
    {
        if (id.Length > 0 && UuidText.ValidateLookup(id, "config entry") is { } fault)
        {
            return RpcError.Invalid($"Intention lookup failed: {fault}");
        }

        if (view.IntentionWithId(null, id) is not { } stored)
        {
            return RpcError.Invalid($"Cannot {verb} non-existent intention: '{id}'");
        }

        return Authorize(stored.DestinationName) ?? RpcResult.Success(stored);
    }

    /// <summary>
    /// The token also needs the permission for the stored name, because the store finds config entries regardless of
    /// case, while ACL rules match exact names.
    /// </summary>
    private RpcError? Authorize(string destination) =>
        destination.Length > 0
        && permissions.Allows(AclResource.Intention, AclAccess.Write, destination)
        && permissions.Allows(AclResource.Intention, AclAccess.Write, FindEntry(destination)?.Name ?? destination)
            ? null
            : RpcError.PermissionDenied;

    /// <summary>
    /// Servers apply the change to the first source with the name, as Consul 1.16 does. That source must therefore not
    /// belong to a peer or a sameness group.
    /// </summary>
    private string? ValidatePeer(Intention requested) =>
        FindEntry(requested.DestinationName)?.Sources?.FirstOrDefault(it => it.Name == requested.SourceName) switch
        {
            { Peer: [_, ..] peer } =>
                $"The peer {GoQuote.Quote(peer)} has a source of the same name. Use config entries instead",
            { SamenessGroup: [_, ..] group } =>
                $"The sameness group {GoQuote.Quote(group)} has a source of the same name. Use config entries instead",
            _ => null,
        };

    private ServiceIntentions? FindEntry(string destination) =>
        view.ConfigEntry(null, ConfigEntryKinds.ServiceIntentions, destination).Value?.As<ServiceIntentions>();

    /// <summary>Sets both times to now. When the servers apply an update, they keep the stored creation time.</summary>
    private IntentionSource ToLegacySource(Intention requested) =>
        IntentionSet.ToSource(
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

    private static RpcError? ToError(string? fault) => fault is null ? null : RpcError.Invalid(fault);
}
