using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Json;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;

namespace Praetor.Http.Sessions;

/// <summary>Sessions: <c>/v1/session/</c>.</summary>
internal sealed class SessionEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const string SerfHealth = "serfHealth";
    private static readonly GoDuration LockDelayDefault = GoDuration.FromSeconds(15);

    public IEnumerable<Route> Routes =>
        [
            new(
                "PUT /v1/session/create",
                Scope.Namespace,
                "dc",
                LargeBodies.Guard(agent, CreateAsync, AclAccess.Write, AclResource.Session)
            )
            {
                Admission = Admission.Session,
            },
            new("PUT /v1/session/destroy/", Scope.Namespace, "dc", DestroyAsync)
            {
                Admission = Admission.SessionUpkeep,
            },
            new("PUT /v1/session/renew/", Scope.Namespace, "dc", RenewAsync) { Admission = Admission.SessionUpkeep },
            new("GET /v1/session/info/", Scope.Namespace, Common.Blocking, InfoAsync)
            {
                Admission = Admission.SessionRead,
            },
            new("GET /v1/session/node/", Scope.Namespace, Common.Blocking, NodeAsync) { Admission = Admission.Session },
            new("GET /v1/session/list", Scope.Namespace, Common.Blocking, ListAsync) { Admission = Admission.Session },
        ];

    private async ValueTask CreateAsync(ApiExchange exchange)
    {
        var body = await exchange.ReadBodyAsync(settings.BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, settings.BodySizeMax);
            return;
        }

        Session session;
        try
        {
            session = ParseSession(body.Bytes);
        }
        catch (JsonFormatException bad)
        {
            await exchange.RespondBadRequestAsync($"Request decode failed: {bad.Message}");
            return;
        }

        var datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter);
        if (datacenter != agent.Datacenter && !agent.IsServer)
        {
            await exchange.RespondWithErrorAsync(
                RpcError.Invalid("cross datacenter lock must be created at server agent")
            );
            return;
        }

        var request = new SessionRequest
        {
            Datacenter = datacenter,
            Token = exchange.Token,
            Op = SessionOp.Create,
            Session = session,
        };
        var result = await agent.Server.CallAsync(SessionMethods.Apply, request, exchange.Aborted);
        await (
            result.TryGet(out var id, out var error)
                ? exchange.RespondWithIdAsync(id)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask DestroyAsync(ApiExchange exchange)
    {
        if (exchange.PathRest.IsEmpty)
        {
            await exchange.RespondBadRequestAsync("Missing session");
            return;
        }

        var request = new SessionRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Op = SessionOp.Destroy,
            Session = Session.Empty with { ID = exchange.PathRestText() },
        };
        var result = await agent.Server.CallAsync(SessionMethods.Apply, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }

    private async ValueTask RenewAsync(ApiExchange exchange)
    {
        if (exchange.PathRest.IsEmpty)
        {
            await exchange.RespondBadRequestAsync("Missing session");
            return;
        }

        var id = exchange.PathRestText();
        var request = new SessionSpecificRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            SessionID = id,
        };
        var result = await agent.Server.CallAsync(SessionMethods.Renew, request, exchange.Aborted);
        if (!result.TryGet(out var reply, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
        }
        else if (reply.Sessions is not { Count: > 0 })
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, $"Session id '{id}' not found");
        }
        else
        {
            await exchange.RespondWithJsonListAsync(reply.Sessions);
        }
    }

    private ValueTask InfoAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing session")
            : Reads.ReadAsync(
                exchange,
                agent,
                SessionMethods.Get,
                datacenter => new SessionSpecificRequest
                {
                    Datacenter = datacenter,
                    SessionID = exchange.PathRestText(),
                },
                MetaHeaders.Set,
                static (it, reply) => it.RespondWithJsonListAsync(reply.Sessions)
            );

    private ValueTask NodeAsync(ApiExchange exchange) =>
        exchange.PathRest.IsEmpty
            ? exchange.RespondBadRequestAsync("Missing node name")
            : Reads.ReadAsync(
                exchange,
                agent,
                SessionMethods.NodeSessions,
                datacenter => new NodeSpecificRequest { Datacenter = datacenter, Node = exchange.PathRestText() },
                MetaHeaders.Set,
                static (it, reply) => it.RespondWithJsonListAsync(reply.Sessions)
            );

    private ValueTask ListAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            SessionMethods.List,
            datacenter => new SessionSpecificRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Sessions)
        );

    /// <summary>The session in a client's body, read into Consul's defaults.</summary>
    /// <exception cref="JsonFormatException">The body has no session.</exception>
    private Session ParseSession(byte[] body)
    {
        var defaults = new Session
        {
            Node = agent.NodeName,
            NodeChecks = [SerfHealth],
            Checks = [SerfHealth],
            LockDelay = LockDelayDefault,
            Behavior = SessionBehavior.Release,
        };
        var session = body.Length == 0 ? defaults : GoJson.Decode(body, defaults);
        return session with
        {
            // Checks is the old name of NodeChecks. An empty Checks disables all node checks, and the default value of
            // Checks is dropped.
            NodeChecks = session.Checks is { Count: > 0 } ? session.NodeChecks : [],
            Checks = session.Checks is [SerfHealth] or [] ? null : session.Checks,
        };
    }
}
