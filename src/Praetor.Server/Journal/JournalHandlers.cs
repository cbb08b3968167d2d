using Praetor.Acl.Authorizer;
using Praetor.Model.Journal;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Journal;

/// <summary>
/// Handles the <c>Praetor.Journal*</c> methods. The reads are not blocking queries, because nearly every write would
/// wake them.
/// </summary>
internal sealed class JournalHandlers(
    JournalRecorder journal,
    StateStore store,
    Proposals proposals,
    BlockingQuery queries,
    ServerDirectory servers,
    ServerSettings settings,
    TimeProvider time
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(JournalMethods.List, ServedBy.Leader, ListAsync);
        table.Add(JournalMethods.Purge, ServedBy.Leader, PurgeAsync);
        table.Add(JournalMethods.GetPrefixes, ServedBy.Leader, GetPrefixesAsync);
        table.Add(JournalMethods.SetPrefixes, ServedBy.Leader, SetPrefixesAsync);
    }

    /// <summary>
    /// The reply does not say whether ACLs filtered any events. A client could otherwise find hidden keys by trying
    /// prefixes.
    /// </summary>
    private ValueTask<RpcResult<JournalReply>> ListAsync(
        JournalRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<JournalReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            _ => request.Fault() is { } fault ? RpcError.Invalid(fault) : null,
            (state, _, permissions) =>
            {
                var view = journal.View;
                var disclosure = new EventDisclosure(request, permissions, settings.Acl, state);
                var page = new JournalQuery(request, view, state).Run(
                    disclosure,
                    time.GetUtcNow(),
                    settings.Journal.AgeMax
                );
                return new JournalReply { Index = view.Index, Page = page };
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<EmptyReply>> PurgeAsync(
        JournalPurgeRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var denial = request.Recurse
            ? caller.Permissions.RequireTreeWrite(request.Key.Span)
            : caller.Permissions.Require(AclResource.Key, AclAccess.Write, request.Key.Span);
        var purge = new JournalEvent
        {
            Kind = JournalKinds.Key,
            Action = request.Recurse ? JournalCore.PurgedTree : JournalCore.Purged,
            Name = request.Key,
        };
        return denial ?? await proposals.ProposeAsync(MessageType.Journal, purge, caller.Author, cancellationToken);
    }

    private ValueTask<RpcResult<JournalPrefixesReply>> GetPrefixesAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<JournalPrefixesReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            _ => caller.Permissions.Require(AclResource.Operator, AclAccess.Read),
            (state, _, _) =>
            {
                var (index, stored) = state.SystemMetadata(null, KeptKeys.MetadataKey);
                return new JournalPrefixesReply
                {
                    Index = index,
                    Prefixes = KeptKeys.Load(stored, settings.Journal).Prefixes,
                };
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<EmptyReply>> SetPrefixesAsync(
        JournalPrefixesRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            return denial;
        }

        if (request.Prefixes.Fault() is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        var prefixes = request.Prefixes with { Except = request.Prefixes.Except ?? settings.Journal.Prefixes.Except };
        if (OverriddenKey(prefixes) is { } key)
        {
            return RpcError.Invalid(
                $"the leader's configuration sets {key}, which takes precedence. Remove that setting from the servers, or store the same list"
            );
        }

        // A client cannot skip this request itself, because it reads the prefixes that apply, and not the stored ones.
        var entry = new KeptKeys(prefixes).ToMetadata();
        if (store.View().SystemMetadata(null, entry.Key).Value?.Value == entry.Value)
        {
            return EmptyReply.Empty;
        }

        var command = new SystemMetadataRequest { Op = "upsert", Entry = entry };
        return servers.ValidateSettingsWrite()
            ?? await proposals.ProposeAsync(MessageType.SystemMetadata, command, caller.Author, cancellationToken);
    }

    /// <summary>The configuration key that would override these prefixes; null if there is none.</summary>
    private string? OverriddenKey(JournalPrefixes wanted)
    {
        var applied = settings.Journal.Over(wanted);
        if (!IsSame(applied.Keep, wanted.Keep))
        {
            return "journal.keep_values";
        }

        return IsSame(applied.Except, wanted.Except) ? null : "journal.except_values";

        static bool IsSame(IReadOnlyList<string>? left, IReadOnlyList<string>? right) =>
            (left ?? []).ToHashSet(StringComparer.Ordinal).SetEquals(right ?? []);
    }
}
