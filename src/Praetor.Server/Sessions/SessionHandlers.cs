using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Sessions;

/// <summary>Handles the <c>Session.*</c> methods.</summary>
internal sealed class SessionHandlers(
    Proposals proposals,
    BlockingQuery queries,
    StateStore store,
    SessionRenewals renewals,
    SerfHealthWait serfHealth,
    ServerSettings settings,
    IIdSource ids
)
{
    private const int CheckKeyBytes = 64;

    private static readonly TimeSpan TtlMax = TimeSpan.FromHours(24);

    public void AddTo(MethodTable table)
    {
        table.Add(SessionMethods.Apply, ServedBy.Leader, ApplyAsync);
        table.Add(SessionMethods.Get, ServedBy.UpToDateServer, GetAsync);
        table.Add(SessionMethods.List, ServedBy.UpToDateServer, ListAsync);
        table.Add(SessionMethods.NodeSessions, ServedBy.UpToDateServer, NodeSessionsAsync);
        table.Add(SessionMethods.Renew, ServedBy.Leader, RenewAsync);
    }

    private async ValueTask<RpcResult<string>> ApplyAsync(
        SessionRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Op == SessionOp.Destroy)
        {
            return await DestroyAsync(request, caller, cancellationToken);
        }

        if (request.Session.Node.Length == 0)
        {
            return RpcError.Invalid("Must provide Node");
        }

        if (
            !caller.Permissions.AuthorizeCreation(store.View(), request.Session).TryGet(out var session, out var denial)
        )
        {
            return denial;
        }

        if (ValidateSize(session) is { } excess)
        {
            return RpcError.Invalid(excess);
        }

        if (!TryCheck(session, out var text))
        {
            return RpcError.Invalid(text);
        }

        await serfHealth.WaitAsync(session, cancellationToken);
        var decided = session with
        {
            ID = ids.NewUuid(),
            Behavior = session.Behavior.Length == 0 ? SessionBehavior.Release : session.Behavior,
        };
        return await ProposeAsync(request with { Session = decided }, caller, cancellationToken);
    }

    private async ValueTask<RpcResult<string>> DestroyAsync(
        SessionRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Session.ID.Length == 0)
        {
            return RpcError.Invalid("Must provide ID");
        }

        if (store.View().SessionGet(null, request.Session.ID).Value is not { } session)
        {
            // The session is already destroyed.
            return "";
        }

        return AuthorizeWrite(caller, session) ?? await ProposeAsync(request, caller, cancellationToken);
    }

    private async ValueTask<RpcResult<string>> ProposeAsync(
        SessionRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var result = await proposals.ProposeAsync(MessageType.Session, request, caller.Author, cancellationToken);
        return result.Error is not { } error ? (request.Op == SessionOp.Create ? request.Session.ID : "")
            : error.Kind == RpcErrorKind.Other ? error with { Text = "apply failed: " + error.Text }
            : error;
    }

    private ValueTask<RpcResult<IndexedSessions>> GetAsync(
        SessionSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        ReadAsync(
            request,
            caller,
            (view, watch) =>
            {
                var (index, session) = view.SessionGet(watch, GetId(request));
                return new Indexed<IReadOnlyList<Session>>(index, session is null ? [] : [session]);
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedSessions>> ListAsync(
        SessionSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) => ReadAsync(request, caller, static (view, watch) => view.SessionList(watch), cancellationToken);

    private ValueTask<RpcResult<IndexedSessions>> NodeSessionsAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) => ReadAsync(request, caller, (view, watch) => view.NodeSessions(watch, request.Node), cancellationToken);

    private async ValueTask<RpcResult<IndexedSessions>> RenewAsync(
        SessionSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        // Read without ACL filtering, because a client would take "not found" to mean that its session has expired.
        var reader = caller with
        {
            Permissions = Authorizer.ManageAll,
        };
        var read = request with { MinQueryIndex = 0, AllowStale = false };

        // A stalled leader may not know that it was deposed. Its successor has other sessions, and would never see this
        // renewal. A quorum therefore confirms the leadership before either response, "renewed" or "not found".
        var confirmedRead = read with
        {
            RequireConsistent = true,
        };
        var result = await GetAsync(read, reader, cancellationToken);
        if (result.TryGet(out var unconfirmed, out _) && unconfirmed.Sessions is null or [])
        {
            result = await GetAsync(confirmedRead, reader, cancellationToken);
        }

        if (!result.TryGet(out var reply, out _) || reply.Sessions is not [var session, ..])
        {
            return result;
        }

        if (AuthorizeWrite(caller, session) is { } denial)
        {
            return denial;
        }

        if (!renewals.TryRenew(session.ID))
        {
            // The leader is destroying the session, but that may fail. This error makes the server retry the renewal
            // until the outcome is known.
            return RpcError.NoLeader;
        }

        // Read again: the session may have expired between the first read and the renewal.
        return await GetAsync(confirmedRead, reader, cancellationToken);
    }

    private ValueTask<RpcResult<IndexedSessions>> ReadAsync(
        QueryOptions request,
        Caller caller,
        Func<StateView, State.Watches.WatchSet?, Indexed<IReadOnlyList<Session>>> query,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<IndexedSessions>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, sessions) = query(view, watch);
                var readable = permissions.Readable(sessions, CatalogPermissions.CanRead);
                return new IndexedSessions
                {
                    Index = index,
                    Sessions = readable.Count > 0 ? readable : null,
                    ResultsFilteredByAcls = readable.Count < sessions.Count,
                };
            },
            cancellationToken
        );

    private RpcError? AuthorizeWrite(Caller caller, Session session) =>
        caller.Permissions.RequireSessionWrite(store.View(), session);

    private static string? ValidateSize(Session session)
    {
        var checks =
            (session.Checks?.Count ?? 0) + (session.NodeChecks?.Count ?? 0) + (session.ServiceChecks?.Count ?? 0);
        var checksMax =
            SizeLimits.Catalog.SessionCheckBytes / (CheckKeyBytes + Encoding.UTF8.GetByteCount(session.Node));

        // Limit the TTL's length, because the leader parses all TTLs whenever a session is created or destroyed.
        return checks > checksMax
            ? SizeLimits.Reject($"A session of this node cannot have more than {checksMax} checks")
            : NameLength.Validate(("Session TTL", session.Ttl));
    }

    private bool TryCheck(Session session, out string rejection)
    {
        rejection = "";
        if (session.Behavior is not ("" or SessionBehavior.Release or SessionBehavior.Delete))
        {
            rejection = $"Invalid Behavior setting '{session.Behavior}'";
            return false;
        }

        if (session.Ttl.Length == 0)
        {
            return true;
        }

        if (!GoDuration.TryParse(session.Ttl, out var parsed, out var error))
        {
            rejection = $"Session TTL '{session.Ttl}' invalid: {error}";
            return false;
        }

        var ttl = parsed.ToTimeSpan();
        if (parsed != GoDuration.Zero && (ttl < settings.SessionTtlMin || ttl > TtlMax))
        {
            rejection =
                $"Invalid Session TTL '{parsed.Nanoseconds}', must be between "
                + $"[{GoDuration.From(settings.SessionTtlMin)}={GoDuration.From(TtlMax)}]";
            return false;
        }

        return true;
    }

    /// <summary>A session's time to live; null if it lives until it is destroyed.</summary>
    internal static TimeSpan? ParseTtl(Session session) =>
        GoDuration.TryParse(session.Ttl, out var ttl, out _) && ttl > GoDuration.Zero ? ttl.ToTimeSpan() : null;

    private static string GetId(SessionSpecificRequest request) =>
        // Older clients send the ID in the Session field.
        request.SessionID.Length > 0
            ? request.SessionID
            : request.Session;
}
