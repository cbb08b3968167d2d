using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Catalog;
using Praetor.Server.Gateways;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Intentions;

/// <summary>Handles <c>Intention.Get</c>, <c>List</c>, <c>Match</c> and <c>Check</c>.</summary>
internal sealed class IntentionReadHandlers(BlockingQuery queries, ServerSettings settings)
{
    // Proxies and the CLI request only one name. Each name can require a scan of all intentions, and repeats the
    // wildcard intentions in the reply.
    private const int MatchNamesMax = 64;

    // Enough for about 180,000 intentions. A reply can be far larger than the state, because each intention repeats
    // part of its config entry, and a match can repeat intentions.
    private const int ReplyBytesMax = 64 * 1024 * 1024;

    private static readonly RpcError TooLong = RpcError.Invalid(
        $"The intentions are longer than {ReplyBytesMax} bytes; ask for fewer"
    );

    private RpcError? Disabled => settings.IsMeshEnabled ? null : RpcError.MeshDisabled;

    public void AddTo(MethodTable table)
    {
        table.Add(IntentionMethods.Get, ServedBy.UpToDateServer, GetAsync);
        table.Add(IntentionMethods.List, ServedBy.UpToDateServer, ListAsync);
        table.Add(IntentionMethods.Match, ServedBy.UpToDateServer, MatchAsync);
        table.Add(IntentionMethods.Check, ServedBy.UpToDateServer, CheckAsync);
        table.Add(TopologyMethods.GatewayIntentions, ServedBy.UpToDateServer, MatchGatewayAsync);
    }

    private async ValueTask<RpcResult<IndexedIntentions>> GetAsync(
        IntentionQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (Disabled is { } disabled)
        {
            return disabled;
        }

        if (
            request is { Exact: null, IntentionID: [_, ..] id }
            && UuidText.ValidateLookup(id, "config entry") is { } fault
        )
        {
            return RpcError.Invalid(fault);
        }

        // Authorize by the names alone, so that the response does not reveal whether the intention exists.
        if (
            request.Exact is { } requested
            && !CanRead(
                caller.Permissions,
                new Intention
                {
                    SourceName = requested.SourceName,
                    SourcePeer = requested.SourcePeer,
                    DestinationName = requested.DestinationName,
                }
            )
        )
        {
            return RpcError.PermissionDenied;
        }

        var result = await queries.RunAsync<IndexedIntentions>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var found = request.Exact is { } ends
                    ? view.IntentionBetween(watch, ends)
                    : view.IntentionWithId(watch, request.IntentionID);
                return new IndexedIntentions
                {
                    Index = view.IntentionsIndex,
                    Intentions = found is null ? null : permissions.Readable<Intention>([found], CanRead),
                };
            },
            cancellationToken
        );
        if (!result.TryGet(out var reply, out _) || reply.Intentions is [_])
        {
            return result;
        }

        if (reply.Intentions is null || request.Exact is not null)
        {
            return RpcError.IntentionNotFound;
        }

        return RpcError.PermissionDenied;
    }

    private async ValueTask<RpcResult<IndexedIntentions>> ListAsync(
        IntentionListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        Disabled
        ?? await queries.RunFilteredAsync<Intention, IndexedIntentions>(
            request,
            caller,
            (view, watch, permissions, filter) =>
            {
                var found = request.Legacy
                    ? view.LegacyIntentions(watch)
                    : new Indexed<IReadOnlyList<Intention>>(view.IntentionsIndex, view.Intentions(watch));
                return Readable(found, permissions, filter.Apply).TryGet(out var reply, out var error)
                    ? reply with
                    {
                        DataOrigin = request.Legacy || view.HasLegacyIntentions ? "legacy" : "config",
                    }
                    : error;
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<IndexedIntentions>> MatchGatewayAsync(
        IntentionQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Match?.Entries is not [{ Name: var gateway }])
        {
            return RpcError.Invalid($"Expected 1 gateway name, got {request.Match?.Entries?.Count ?? 0}");
        }

        return await queries.RunCheckedAsync<IndexedIntentions>(
            request,
            caller,
            view => caller.Permissions.RequireGatewayRead(view, gateway),
            (view, watch, permissions) =>
            {
                var (index, links) = new GatewayLinks(view, watch).ListForGateway(gateway);
                var services = links.Select(static it => it.Service.Name);
                return Readable(
                    links.Count == 0
                        ? new(index, [])
                        : new(Math.Max(index, view.IntentionsIndex), view.IntentionsTo(watch, services)),
                    permissions,
                    static all => all
                );
            },
            cancellationToken
        );
    }

    private static RpcResult<IndexedIntentions> Readable(
        Indexed<IReadOnlyList<Intention>> found,
        Authorizer permissions,
        Func<IReadOnlyList<Intention>, IReadOnlyList<Intention>> filter
    )
    {
        var readable = permissions.Readable(found.Value, CanRead);
        var wanted = filter(readable);
        return IsTooLong(wanted, permissions)
            ? TooLong
            : new IndexedIntentions
            {
                Index = found.Index,
                Intentions = wanted,
                ResultsFilteredByAcls = readable.Count < found.Value.Count,
            };
    }

    private async ValueTask<RpcResult<IndexedIntentionMatches>> MatchAsync(
        IntentionQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var match = request.Match ?? IntentionQueryMatch.Empty;
        return (Disabled ?? Validate(match))
            ?? await queries.RunCheckedAsync<IndexedIntentionMatches>(
                request,
                caller,
                view => Authorize(match, view, caller.Permissions),
                (view, watch, permissions) =>
                {
                    List<IReadOnlyList<Intention>> matches = [];
                    var intentions = (match.Entries ?? []).SelectMany(it =>
                    {
                        matches.Add(
                            match.Type == IntentionQueryMatch.BySource
                                ? view.IntentionsFrom(watch, it.Name)
                                : view.IntentionsTo(watch, it.Name)
                        );
                        return matches[^1];
                    });
                    return IsTooLong(intentions, permissions)
                        ? TooLong
                        : new IndexedIntentionMatches { Index = view.IntentionsIndex, Matches = matches };
                },
                cancellationToken
            );
    }

    /// <summary>
    /// Enumerates the intentions until they exceed the size limit. Callers with all permissions have no limit.
    /// </summary>
    private static bool IsTooLong(IEnumerable<Intention> intentions, Authorizer permissions)
    {
        var length = 0L;
        return intentions.Any(it =>
            !permissions.AllowsEverything && (length += WireRecords.GetLength(it)) > ReplyBytesMax
        );
    }

    private static RpcError? Validate(IntentionQueryMatch match)
    {
        if (match.Type is not (IntentionQueryMatch.BySource or IntentionQueryMatch.ByDestination))
        {
            return RpcError.Invalid($"invalid intention match type: {match.Type}");
        }

        if (match.Entries?.Count > MatchNamesMax)
        {
            return RpcError.Invalid($"A match may have at most {MatchNamesMax} names");
        }

        if (
            match.Entries?.FirstOrDefault(static it => it.Namespace is not ("" or Intention.DefaultNamespace)) is
            { } foreign
        )
        {
            return RpcError.Invalid(
                $"Invalid match entry namespace {GoQuote.Quote(foreign.Namespace)}: Namespaces is a Consul Enterprise feature"
            );
        }

        return null;
    }

    private static RpcError? Authorize(IntentionQueryMatch match, StateView view, Authorizer permissions)
    {
        var names = (match.Entries ?? []).Select(static it => it.Name);
        if (match.Type == IntentionQueryMatch.ByDestination)
        {
            // Authorize the stored name too, because lookups ignore case while ACL rules match exact names.
            names = names.Concat(
                names.Select(name =>
                    view.ConfigEntry(null, ConfigEntryKinds.ServiceIntentions, name).Value?.Name ?? name
                )
            );
        }

        return names
            .Select(name => permissions.Require(AclResource.Intention, AclAccess.Read, name))
            .FirstOrDefault(static it => it is not null);
    }

    private async ValueTask<RpcResult<IntentionCheckResponse>> CheckAsync(
        IntentionQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Check is not { } check)
        {
            return RpcError.Invalid("Check must be specified on args");
        }

        if (Disabled is { } disabled)
        {
            return disabled;
        }

        if (check.SourceType != IntentionSource.ConsulType)
        {
            return RpcError.Invalid($"unsupported SourceType: {GoQuote.Quote(check.SourceType)}");
        }

        if (caller.Permissions.Require(AclResource.Service, AclAccess.Read, check.DestinationName) is { } denial)
        {
            return denial;
        }

        // This query never blocks, but a consistent read still has to confirm the leadership.
        var result = await queries.RunAsync<IndexedIntentions>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            (view, _, _) => new IndexedIntentions { Intentions = view.IntentionsTo(null, check.DestinationName) },
            cancellationToken
        );
        if (!result.TryGet(out var reply, out var failure))
        {
            return failure;
        }

        var deciding = IntentionSet.Deciding(reply.Intentions ?? [], check.SourceName, check.DestinationName);
        return new IntentionCheckResponse
        {
            Allowed = IntentionSet.AllowsWithoutJwt(deciding, settings.Acl.AllowsWithoutIntention),
        };
    }

    /// <summary>
    /// Read permission for the source or the destination is enough. Rules for local services do not apply to a peer's
    /// service with the same name.
    /// </summary>
    private static bool CanRead(Authorizer permissions, Intention intention) =>
        permissions.Allows(AclResource.Intention, AclAccess.Read, intention.DestinationName)
        || (
            intention.SourcePeer.Length == 0
            && permissions.Allows(AclResource.Intention, AclAccess.Read, intention.SourceName)
        );
}
