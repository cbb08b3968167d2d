using System.Globalization;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Events;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Events;
using Praetor.Model.Rpc;

namespace Praetor.Http.Events;

/// <summary>Events that go to all agents: <c>/v1/event/</c>.</summary>
internal sealed class EventEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("PUT /v1/event/fire/", Scope.Global, "dc node service tag", FireAsync),
            new("GET /v1/event/list", Scope.Global, "index wait name", ListAsync),
        ];

    private async ValueTask FireAsync(ApiExchange exchange)
    {
        var name = exchange.PathRestText();
        if (name.Length == 0)
        {
            await exchange.RespondBadRequestAsync("Missing name");
            return;
        }

        if (await LargeBodies.AuthorizeWriteAsync(exchange, agent, AclResource.Event, exchange.PathRest) is { } denial)
        {
            await RejectAsync(exchange, denial);
            return;
        }

        var body = await exchange.ReadOpaqueBodyAsync(settings.BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, settings.BodySizeMax);
            return;
        }

        var query = exchange.Query;
        var wanted = new UserEvent
        {
            Name = name,
            Payload = body.Bytes.Length > 0 ? body.Bytes : null,
            NodeFilter = query.Get("node"),
            ServiceFilter = query.Get("service"),
            TagFilter = query.Get("tag"),
        };
        var result = await agent.Agent.Events.FireAsync(
            wanted,
            ReadOptions.GetDatacenter(query, agent.Datacenter),
            exchange.Token,
            exchange.Aborted
        );
        await (
            result.TryGet(out var fired, out var error)
                ? exchange.RespondWithJsonAsync(fired)
                : RejectAsync(exchange, error)
        );
    }

    /// <summary>
    /// As recorded from Consul, a denial does not name the permission, and an unknown token gets status 500.
    /// </summary>
    private static ValueTask RejectAsync(ApiExchange exchange, RpcError error)
    {
        if (error.Kind != RpcErrorKind.PermissionDenied)
        {
            return exchange.RespondWithErrorAsync(error);
        }

        if (error.Code == RpcErrorCode.PermissionDenied)
        {
            return exchange.RespondWithErrorAsync(RpcError.PermissionDenied);
        }

        return exchange.RespondWithErrorAsync(StatusCodes.Status500InternalServerError, error);
    }

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        if (await _permissions.ResolveAsync(exchange) is not { } authorizer)
        {
            return;
        }

        // Only the name filters, as in Consul: the other filters were applied by the agents that received the event.
        var name = exchange.Query.Get("name");
        await _permissions.WaitAsync(
            exchange,
            authorizer,
            async ended =>
                await agent.Agent.Events.ListAsync(
                    it => IsNamed(it) && CanRead(authorizer, it),
                    options.MinIndex,
                    agent.Agent.Config.Http.QueryWaits.Limit(options.WaitMax),
                    ended
                )
        );

        // The token may have changed during the wait.
        if (await _permissions.ResolveAsync(exchange) is not { } current)
        {
            return;
        }

        var named = await agent.Agent.Events.ListAsync(IsNamed, knownIndex: 0, TimeSpan.Zero, exchange.Aborted);
        var events = current.Readable(named, CanRead);
        MetaHeaders.SetFiltered(exchange.Headers, current, events.Count < named.Count);
        exchange.Headers["X-Consul-Index"] = EventIndex.Compute(events).ToString(CultureInfo.InvariantCulture);
        await exchange.RespondWithJsonListAsync(events);

        bool IsNamed(UserEvent it) => name.Length == 0 || it.Name == name;
    }

    private static bool CanRead(Authorizer permissions, UserEvent it) =>
        permissions.Allows(AclResource.Event, AclAccess.Read, it.Name);
}
