using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Journal;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Teams;

/// <summary>
/// Handles <c>Praetor.TeamToken*</c> in the primary datacenter. Teams cannot use <c>ACL.TokenSet</c>, because a caller
/// that chooses an accessor ID can make a join token for servers.
/// </summary>
internal sealed class TeamTokenHandlers(
    TokenWriter writer,
    StateStore store,
    BlockingQuery queries,
    JournalRecorder journal,
    TimeProvider time
)
{
    // A description should fit a line of a list.
    private const int IssuerLengthMax = 100;

    public void AddTo(AclMethodTable table)
    {
        // Two concurrent requests for one instance must both get its token.
        var create = table.Serialize<TeamTokenCreateRequest, TeamToken>(CreateAsync);
        table.Add(
            AclMethods.TeamTokenCreate,
            ServedBy.Leader,
            async (request, caller, cancellationToken) =>
                Authorize(caller, request.Team) ?? await create(request, caller, cancellationToken),
            inPrimary: HasGlobalToken
        );
        table.Add(AclMethods.TeamTokenList, ServedBy.Leader, ListAsync, inPrimary: HasGlobalToken);
        table.Add(AclMethods.TeamTokenDelete, ServedBy.Leader, DeleteAsync, inPrimary: HasGlobalToken);
    }

    // The primary datacenter would only say that it does not know a local token. The denial here names the remedy.
    private bool HasGlobalToken(IServerRequest request) =>
        store.View().AclTokenBySecret(request.Token) is not { Local: true };

    private static RpcError? Authorize(Caller caller, string team) =>
        caller.Permissions.RequireTeamAdmin(team)
        ?? (TeamScope.Validate(team) is { } fault ? RpcError.Invalid(fault) : null);

    private async ValueTask<RpcResult<TeamToken>> CreateAsync(
        TeamTokenCreateRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var rules = new TeamTokenRules(new(request.Team), store.View());
        var chosen = rules.Choose(request, caller.Permissions, NameIssuer(caller.Permissions), time.GetUtcNow());
        if (!chosen.TryGet(out var choice, out var error))
        {
            return error;
        }

        var written = choice.IsStored
            ? RpcResult.Success(choice.Token)
            : await writer.CreateAsync(choice.Token, isFromLogin: false, caller.Author, cancellationToken);
        return written.TryGet(out var token, out error)
            ? rules.Show(token) with
            {
                SecretID = token.SecretID,
                Existed = choice.IsStored,
                OlderAccessorID = choice.OlderAccessorId,
            }
            : error;
    }

    /// <summary>Prefers the verified subject of a login, because the client chooses a part of its description.</summary>
    private string NameIssuer(Authorizer issuer)
    {
        var name = journal.View.Subjects.GetValueOrDefault(issuer.AccessorId) ?? issuer.Token?.Description ?? "";
        return $"{GoQuote.Quote(string.Concat(name.EnumerateRunes().Take(IssuerLengthMax)))} ({issuer.AccessorId})";
    }

    private ValueTask<RpcResult<TeamTokenListReply>> ListAsync(
        TeamTokenListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<TeamTokenListReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            _ => Authorize(caller, request.Team),
            (state, _, _) =>
            {
                var rules = new TeamTokenRules(new(request.Team), state);
                var now = time.GetUtcNow();
                var tokens = state.AclTokens().Where(it => rules.Owns(it) && !it.IsExpired(now));
                return new TeamTokenListReply
                {
                    Index = state.AclTokensIndex,
                    // The state orders tokens by their secrets, which the list must not reveal.
                    Tokens = [.. tokens.OrderBy(static it => it.CreateIndex).Select(rules.Show)],
                };
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<EmptyReply>> DeleteAsync(
        TeamTokenDeleteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (Authorize(caller, request.Team) is { } rejection)
        {
            return rejection;
        }

        // A token of another team looks like a missing token.
        var state = store.View();
        if (
            state.AclTokenByAccessor(request.AccessorID) is not { } token
            || !new TeamTokenRules(new(request.Team), state).Owns(token)
        )
        {
            return AclErrors.Missing("token");
        }

        return await writer.DeleteAsync(token.AccessorID, caller.Author, cancellationToken)
            ?? RpcResult.Success(EmptyReply.Empty);
    }
}
