using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;

namespace Praetor.Http.Agent;

/// <summary>
/// The services that are registered with this agent: <c>/v1/agent/services</c> and <c>/v1/agent/service/</c>.
/// </summary>
internal sealed class AgentServiceEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const string ReplaceChecks = "replace-existing-checks";

    // The longest wait of a blocking query by hash, and the default.
    private static readonly GoDuration WaitMax = GoDuration.FromSeconds(600);

    private readonly AgentPermissions _permissions = new(agent);

    // Caches the hashes. Each change of the local state wakes all blocking queries, and a hash requires encoding the
    // service.
    private readonly ConditionalWeakTable<NodeService, Lazy<AgentService>> _hashed = [];

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/agent/services", Scope.Namespace, "filter", ListAsync),
            new("GET /v1/agent/service/", Scope.Namespace, "hash wait", ReadAsync) { IsExactName = agent.HasService },
            new(
                "PUT /v1/agent/service/register",
                Scope.Namespace,
                "replace-existing-checks",
                LargeBodies.Guard(agent, RegisterAsync, AclAccess.Write, AclResource.Service)
            )
            {
                Admission = Admission.LocalRegistration,
            },
            new(
                "PUT /v1/agent/service/deregister/",
                Scope.Namespace,
                "praetor-agent",
                IntendedAgent.Only(agent, DeregisterAsync)
            )
            {
                IsExactName = agent.HasService,
            },
            new(
                "PUT /v1/agent/service/maintenance/",
                Scope.DefaultNamespace,
                "praetor-agent enable reason",
                IntendedAgent.Only(agent, MaintenanceAsync)
            )
            {
                IsExactName = agent.HasService,
            },
        ];

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        if (await _permissions.ResolveAsync(exchange) is not { } authorizer)
        {
            return;
        }

        // Filter on NodeService instead of the response type, in which a service without a proxy has no Proxy record.
        if (await AgentRequests.ReadFilterAsync<NodeService>(exchange) is not { } filter)
        {
            return;
        }

        NodeService[] all = [.. agent.Agent.Local.View.LiveServices.Select(static entry => entry.Service)];
        var readable = authorizer.Readable(all, CatalogPermissions.CanRead);
        MetaHeaders.SetFiltered(exchange.Headers, authorizer, readable.Count < all.Length);
        if (await AgentRequests.FilterAsync(exchange, filter, readable) is not { } matching)
        {
            return;
        }

        var services = new SortedList<string, AgentService>(StringComparer.Ordinal);
        foreach (var service in matching)
        {
            services.Add(service.ID, AgentServices.From(service, agent));
        }

        await exchange.RespondWithJsonAsync(
            services,
            static (json, all) => JsonWrite.Map(json, all, static (it, service) => service.WriteJson(it))
        );
    }

    private async ValueTask ReadAsync(ApiExchange exchange)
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

        var id = exchange.PathRestText();
        if (
            exchange.Query.Get("hash") is { Length: > 0 } known
            && agent.Agent.Local.View.Service(id) is { } entry
            && authorizer.CanRead(entry.Service)
        )
        {
            await _permissions.WaitAsync(
                exchange,
                authorizer,
                ended => WaitForOtherAsync(id, known, options.WaitMax, ended)
            );
        }

        if (agent.Agent.Local.View.Service(id)?.Service is not { } stored)
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, $"unknown service ID: {id}");
            return;
        }

        if (!await _permissions.MayAsync(exchange, AclResource.Service, AclAccess.Read, stored.Service))
        {
            return;
        }

        var service = WithHash(stored);
        exchange.Headers["X-Consul-Contenthash"] = service.ContentHash;
        await exchange.RespondWithJsonAsync(service);
    }

    /// <summary>Waits until the service's hash differs from the client's, or until the wait time expires.</summary>
    private async ValueTask WaitForOtherAsync(string id, string known, GoDuration wait, CancellationToken aborted)
    {
        var max = wait > GoDuration.Zero && wait < WaitMax ? wait : WaitMax;
        var clock = TimeProvider.System;
        var started = clock.GetTimestamp();
        var view = agent.Agent.Local.View;
        while (view.Service(id) is { } entry && WithHash(entry.Service).ContentHash == known)
        {
            var left = max.ToTimeSpan() - clock.GetElapsedTime(started);
            if (left <= TimeSpan.Zero)
            {
                // Timeout: the client gets the unchanged service, and repeats its request.
                return;
            }

            view = await agent.Agent.Local.WaitForChangeAsync(view.Version, left, clock, aborted);
        }
    }

    private AgentService WithHash(NodeService service) =>
        _hashed.GetValue(service, it => new(() => AgentServices.WithHash(AgentServices.From(it, agent)))).Value;

    private async ValueTask RegisterAsync(ApiExchange exchange)
    {
        if (
            await AgentRequests.DecodeBodyAsync<ServiceDefinition>(exchange, settings) is not { } definition
            || !await _permissions.MayChangeAsync(exchange, permissions => permissions.Register(definition))
            || !await _permissions.MayRegisterSidecarAsync(exchange, definition)
        )
        {
            return;
        }

        var replace = exchange.Query.Has(ReplaceChecks) && exchange.Query.Get(ReplaceChecks) is "" or "true";
        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.RegisterServiceAsync(
                definition,
                exchange.PresentedToken,
                replace,
                exchange.Aborted
            )
        );
    }

    private async ValueTask DeregisterAsync(ApiExchange exchange)
    {
        if (
            !await _permissions.MayChangeAsync(
                exchange,
                permissions => permissions.ChangeService(exchange.PathRestText())
            )
        )
        {
            return;
        }

        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.DeregisterServiceAsync(exchange.PathRestText(), exchange.Aborted)
        );
    }

    private async ValueTask MaintenanceAsync(ApiExchange exchange)
    {
        var id = exchange.PathRestText();
        if (id.Length == 0)
        {
            await exchange.RespondBadRequestAsync("Missing service ID");
            return;
        }

        if (AgentRequests.Enable(exchange.Query, out var rejection) is not { } isEnabled)
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        if (!await _permissions.MayChangeAsync(exchange, permissions => permissions.ChangeService(id)))
        {
            return;
        }

        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.SetServiceMaintenanceAsync(
                id,
                isEnabled,
                exchange.Query.Get("reason"),
                exchange.PresentedToken,
                exchange.Aborted
            )
        );
    }
}
