using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Membership;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;

namespace Praetor.Http.Agent;

/// <summary>The members of the gossip pools: list, join, leave and force-leave.</summary>
internal sealed class AgentMembershipEndpoints(ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/agent/members", Scope.Partition, "filter wan segment", MembersAsync),
            new("PUT /v1/agent/join/", Scope.Partition, "wan", JoinAsync),
            new("PUT /v1/agent/force-leave/", Scope.Partition, "prune wan", ForceLeaveAsync),
        ];

    private async ValueTask MembersAsync(ApiExchange exchange)
    {
        if (await _permissions.ResolveAsync(exchange) is not { } authorizer)
        {
            return;
        }

        var isWan = IsWan(exchange);
        var segment = exchange.Query.Get("segment");
        // Consul's members command always sends this value, also for the WAN.
        if (isWan && segment is not ("" or "_all"))
        {
            await exchange.RespondBadRequestAsync("Cannot provide a segment with wan=true");
        }
        else if (segment is not ("" or "_all"))
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(WellKnownErrors.SegmentsNotSupported));
        }
        else if (isWan && !agent.IsServer)
        {
            await exchange.RespondWithJsonAsync("", static (json, _) => json.WriteNullValue());
        }
        else if (await AgentRequests.ReadFilterAsync<Member>(exchange) is { } filter)
        {
            var members = isWan ? agent.Agent.WanMembers : agent.Agent.Members;
            var readable = authorizer.Readable(
                members,
                static (permissions, member) => permissions.CanReadNode(member.Name)
            );
            MetaHeaders.SetFiltered(exchange.Headers, authorizer, readable.Count < members.Count);
            if (await AgentRequests.FilterAsync(exchange, filter, readable) is { } matching)
            {
                await exchange.RespondWithJsonListAsync(matching, MemberJson.Write);
            }
        }
    }

    private async ValueTask JoinAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Write))
        {
            return;
        }

        var isWan = IsWan(exchange);
        if (isWan && agent.Agent.Config.Connect.MeshGatewayWanFederation)
        {
            await FailAsync(exchange, "WAN join is disabled when wan federation via mesh gateways is enabled");
            return;
        }

        var fault = await agent.Agent.Pools.JoinAsync(exchange.PathRestText(), isWan, exchange.Aborted);
        await (fault is null ? exchange.RespondAsync(StatusCodes.Status200OK) : FailAsync(exchange, fault));
    }

    private async ValueTask ForceLeaveAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayAsync(exchange, AclResource.Operator, AclAccess.Write, ""))
        {
            return;
        }

        var name = exchange.PathRestText();
        var isKnown = await agent.Agent.Pools.ForceLeaveAsync(
            name,
            exchange.Query.IsOn("prune"),
            exchange.Query.IsOn("wan"),
            agent.Datacenter,
            exchange.Aborted
        );
        await (
            isKnown
                ? exchange.RespondAsync(StatusCodes.Status200OK)
                : FailAsync(exchange, $"agent: No node found with name '{name}'")
        );
    }

    private static bool IsWan(ApiExchange exchange) => exchange.Query.Get("wan").Length > 0;

    private static ValueTask FailAsync(ApiExchange exchange, string text) =>
        exchange.RespondWithTextAsync(StatusCodes.Status500InternalServerError, text);
}
