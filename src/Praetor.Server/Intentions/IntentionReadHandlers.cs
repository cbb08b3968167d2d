using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Mesh.Intentions;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Intentions;

/// <summary>Reads intentions and decides by them: <c>Intention.Get</c>, <c>List</c>, <c>Match</c> and <c>Check</c>.</summary>
internal sealed class IntentionReadHandlers(BlockingQuery queries, ServerSettings settings)
{
    // Proxies and the command line ask for one name. Each name can cost a pass over all intentions, and repeats those of the wildcard.
    private const int MatchNamesMax = 64;

    private RpcError? Disabled => settings.IsMeshEnabled ? null : RpcError.Invalid(WellKnownErrors.MeshDisabled);

    public void AddTo(MethodTable table)
    {
        table.Add(IntentionMethods.Get, AnsweredBy.UpToDateServer, GetAsync);
        table.Add(IntentionMethods.List, AnsweredBy.UpToDateServer, ListAsync);
        table.Add(IntentionMethods.Match, AnsweredBy.UpToDateServer, MatchAsync);
        table.Add(IntentionMethods.Check, AnsweredBy.UpToDateServer, CheckAsync);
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
            && UuidText.FaultOfLookup(id, "config entry") is { } fault
        )
        {
            return RpcError.Invalid(fault);
        }

        var result = await queries.RunAsync(
            request,
            caller,
            (view, watch, rights) =>
            {
                var found = request.Exact is { } ends
                    ? view.IntentionBetween(watch, ends)
                    : view.IntentionWithId(watch, request.IntentionID);
                return new IndexedIntentions
                {
                    Index = view.IntentionsIndex,
                    Intentions = found is null ? null : rights.Readable<Intention>([found], CanRead),
                };
            },
            cancellationToken
        );
        return !result.TryGet(out var reply, out _) || reply.Intentions is [_] ? result
            : reply.Intentions is null ? RpcError.Of(WellKnownErrors.IntentionNotFound)
            : RpcError.PermissionDenied;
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
            (view, watch, rights, filter) =>
            {
                var (index, intentions) = request.Legacy
                    ? view.LegacyIntentions(watch)
                    : new Indexed<IReadOnlyList<Intention>>(view.IntentionsIndex, view.Intentions(watch));
                var readable = rights.Readable(intentions, CanRead);
                return new IndexedIntentions
                {
                    Index = index,
                    Intentions = filter.Apply(readable),
                    DataOrigin = request.Legacy || view.HasLegacyIntentions ? "legacy" : "config",
                    ResultsFilteredByAcls = readable.Count < intentions.Count,
                };
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<IndexedIntentionMatches>> MatchAsync(
        IntentionQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var match = request.Match ?? IntentionQueryMatch.Empty;
        return (Disabled ?? FaultOf(match))
            ?? await queries.RunCheckedAsync(
                request,
                caller,
                view => DenialOf(match, view, caller.Rights),
                (view, watch, _) =>
                    new IndexedIntentionMatches
                    {
                        Index = view.IntentionsIndex,
                        Matches =
                        [
                            .. (match.Entries ?? []).Select(it =>
                                match.Type == IntentionQueryMatch.BySource
                                    ? view.IntentionsFrom(watch, it.Name)
                                    : view.IntentionsTo(watch, it.Name)
                            ),
                        ],
                    },
                cancellationToken
            );
    }

    private static RpcError? FaultOf(IntentionQueryMatch match) =>
        match.Type is not (IntentionQueryMatch.BySource or IntentionQueryMatch.ByDestination)
            ? RpcError.Invalid($"invalid intention match type: {match.Type}")
        : match.Entries?.Count > MatchNamesMax ? RpcError.Invalid($"A match may have at most {MatchNamesMax} names")
        : match.Entries?.FirstOrDefault(static it => it.Namespace is not ("" or Intention.DefaultNamespace))
            is { } foreign
            ? RpcError.Invalid(
                $"Invalid match entry namespace {GoQuote.Quote(foreign.Namespace)}: Namespaces is a Consul Enterprise feature"
            )
        : null;

    private static RpcError? DenialOf(IntentionQueryMatch match, StateView view, Authorizer rights)
    {
        var names = (match.Entries ?? []).Select(static it => it.Name);
        if (match.Type == IntentionQueryMatch.ByDestination)
        {
            // Entries are found without regard to case, and rules match exact names: the stored name decides too.
            names = names.Concat(
                names.Select(name =>
                    view.ConfigEntry(null, ConfigEntryKinds.ServiceIntentions, name).Value?.Name ?? name
                )
            );
        }

        return names
            .Select(name => rights.Require(AclResource.Intention, AclAccess.Read, name))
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

        var refusal =
            check.SourceType == IntentionSource.ConsulType
                ? caller.Rights.Require(AclResource.Service, AclAccess.Read, check.DestinationName)
                : RpcError.Invalid($"unsupported SourceType: {GoQuote.Quote(check.SourceType)}");
        if ((Disabled ?? refusal) is { } error)
        {
            return error;
        }

        // The answer has no index to wait for, but a consistent one needs a confirmed leader.
        var result = await queries.RunAsync(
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
            Allowed = IntentionSet.AllowsConnection(deciding, settings.Acl.AllowsWithoutIntention),
        };
    }

    /// <summary>The right to either end suffices. Rules for local services say nothing about a peer's service of the same name.</summary>
    private static bool CanRead(Authorizer rights, Intention intention) =>
        rights.Allows(AclResource.Intention, AclAccess.Read, intention.DestinationName)
        || (
            intention.SourcePeer.Length == 0
            && rights.Allows(AclResource.Intention, AclAccess.Read, intention.SourceName)
        );
}
