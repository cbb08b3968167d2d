using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Services;

namespace Praetor.Http.Agent;

/// <summary>
/// The health of the agent's services as an HTTP status, for load balancers: <c>/v1/agent/health/service/</c>.
/// </summary>
internal sealed class AgentHealthEndpoints(ApiAgent agent)
{
    private const string PlainText = "text/plain";

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/agent/health/service/id/", Scope.Namespace, "format", it => ReadAsync(it, ByIdAsync))
            {
                IsExactName = agent.HasService,
            },
            new("GET /v1/agent/health/service/name/", Scope.Namespace, "format", it => ReadAsync(it, ByNameAsync)),
        ];

    private async ValueTask ReadAsync(ApiExchange exchange, Func<ApiExchange, Authorizer, ValueTask> response)
    {
        if (await _permissions.ResolveAsync(exchange) is { } authorizer)
        {
            await response(exchange, authorizer);
        }
    }

    private ValueTask ByIdAsync(ApiExchange exchange, Authorizer authorizer)
    {
        var id = exchange.PathRestText();
        if (id.Length == 0)
        {
            return exchange.RespondWithErrorAsync(RpcError.Invalid("Missing serviceID"));
        }

        var view = agent.Agent.Local.View;
        if (view.Service(id) is not { } entry)
        {
            return RespondAsync(
                exchange,
                StatusCodes.Status404NotFound,
                $"ServiceId {id} not found",
                new AgentServiceHealth { AggregatedStatus = HealthStatus.Critical }
            );
        }

        if (authorizer.Require(AclResource.Service, AclAccess.Read, entry.Service.Service) is { } denial)
        {
            return exchange.RespondWithErrorAsync(denial);
        }

        var health = BuildHealth(view, entry);
        return RespondAsync(exchange, ToStatusCode(health.AggregatedStatus), health.AggregatedStatus, health);
    }

    private ValueTask ByNameAsync(ApiExchange exchange, Authorizer authorizer)
    {
        var name = exchange.PathRestText();
        if (name.Length == 0)
        {
            return exchange.RespondWithErrorAsync(RpcError.Invalid("Missing service Name"));
        }

        if (authorizer.Require(AclResource.Service, AclAccess.Read, name) is { } denial)
        {
            return exchange.RespondWithErrorAsync(denial);
        }

        var view = agent.Agent.Local.View;
        AgentServiceHealth[] instances =
        [
            .. view
                .LiveServices.Where(entry => entry.Service.Service == name)
                .Select(entry => BuildHealth(view, entry)),
        ];
        var worst =
            instances.Length == 0 ? "" : instances.MaxBy(static it => Severity(it.AggregatedStatus))!.AggregatedStatus; // There is one.
        var (status, reason) =
            instances.Length == 0
                ? (StatusCodes.Status404NotFound, $"ServiceName {name} Not Found")
                : (ToStatusCode(worst), worst);
        exchange.Headers["X-Consul-Reason"] = reason;
        return WantsText(exchange)
            ? exchange.RespondWithTextAsync(status, reason, PlainText)
            : exchange.RespondWithJsonAsync(
                instances,
                static (json, all) =>
                    Model.Json.JsonWrite.List(json, all, static (it, instance) => instance.WriteJson(it)),
                status
            );
    }

    private static ValueTask RespondAsync(ApiExchange exchange, int status, string reason, AgentServiceHealth health)
    {
        exchange.Headers["X-Consul-Reason"] = reason;
        return WantsText(exchange)
            ? exchange.RespondWithTextAsync(status, reason, PlainText)
            : exchange.RespondWithJsonAsync(health, status);
    }

    private static bool WantsText(ApiExchange exchange) =>
        exchange.Query.Get("format") is { Length: > 0 } format
            ? format == "text"
            : exchange.RequestHeaders.Accept.ToString().StartsWith("text/plain", StringComparison.Ordinal);

    private AgentServiceHealth BuildHealth(LocalView view, ServiceEntry entry)
    {
        var checks = view.ChecksFor(entry.Service.ID).Select(static it => it.Check).ToList();
        return new AgentServiceHealth
        {
            AggregatedStatus = Aggregate(checks),
            Service = AgentServices.From(entry.Service, agent),
            Checks = [.. checks.Select(AgentHealthCheck.From)],
        };
    }

    private static string Aggregate(List<HealthCheck> checks) =>
        checks.Count == 0
            ? HealthStatus.Passing
            : checks
                .Select(static check => Maintenance.Is(check.CheckID) ? HealthStatus.Maintenance : check.Status)
                .MaxBy(Severity)!; // There is one.

    private static int Severity(string status) =>
        status switch
        {
            HealthStatus.Passing => 0,
            HealthStatus.Warning => 1,
            HealthStatus.Critical => 2,
            _ => 3,
        };

    private static int ToStatusCode(string status) =>
        status switch
        {
            HealthStatus.Passing => StatusCodes.Status200OK,
            HealthStatus.Warning => StatusCodes.Status429TooManyRequests,
            _ => StatusCodes.Status503ServiceUnavailable,
        };
}
