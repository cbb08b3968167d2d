using Praetor.Acl.Authorizer;
using Praetor.Foundation.Filters;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Rpc;
using Praetor.Model.Services;

namespace Praetor.Http.Agent;

/// <summary>The checks the agent runs: <c>/v1/agent/checks</c> and <c>/v1/agent/check/</c>.</summary>
internal sealed class AgentCheckEndpoints(ApiSettings settings, ApiAgent agent)
{
    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/agent/checks", Scope.Namespace, "filter", ListAsync),
            new(
                "PUT /v1/agent/check/register",
                Scope.Namespace,
                "",
                LargeBodies.Guard(agent, RegisterAsync, AclAccess.Write, AclResource.Node, AclResource.Service)
            )
            {
                Admission = Admission.LocalRegistration,
            },
            new("PUT /v1/agent/check/deregister/", Scope.Namespace, "", DeregisterAsync)
            {
                IsExactName = agent.HasCheck,
            },
            CreateReportRoute("PUT /v1/agent/check/pass/", HealthStatus.Passing),
            CreateReportRoute("PUT /v1/agent/check/warn/", HealthStatus.Warning),
            CreateReportRoute("PUT /v1/agent/check/fail/", HealthStatus.Critical),
            new("PUT /v1/agent/check/update/", Scope.DefaultNamespace, "", UpdateAsync)
            {
                Admission = Admission.Exempt,
                IsExactName = agent.HasCheck,
            },
        ];

    private Route CreateReportRoute(string call, string status) =>
        new(call, Scope.Namespace, "note", exchange => ReportAsync(exchange, status))
        {
            Admission = Admission.Exempt,
            IsExactName = agent.HasCheck,
        };

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        if (await _permissions.ResolveAsync(exchange) is not { } authorizer)
        {
            return;
        }

        HealthCheck[] all = [.. agent.Agent.Local.View.LiveChecks.Select(static entry => entry.Check)];
        var readable = Array.FindAll(all, check => _permissions.Reads(authorizer, check.ServiceName));
        MetaHeaders.SetFiltered(exchange.Headers, authorizer, readable.Length < all.Length);

        // Consul derives the valid fields from the checks themselves. Without checks, it accepts every selector. With
        // checks, its error text lacks the usual prefix.
        var isValid = RecordFilter.TryRead<HealthCheck>(
            exchange.Query.Get("filter"),
            exchange.Aborted,
            out var filter,
            out var error
        );
        if (!isValid && (error.IsSyntax || readable.Length > 0))
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(error.IsSyntax ? error.Message : error.Reason));
            return;
        }

        if (
            (filter is null ? readable : await AgentRequests.FilterAsync(exchange, filter, readable))
            is not { } matching
        )
        {
            return;
        }

        var checks = new SortedList<string, HealthCheck>(StringComparer.Ordinal);
        foreach (var check in matching)
        {
            checks.Add(check.CheckID, check with { ServiceTags = check.ServiceTags ?? [] });
        }

        await exchange.RespondWithJsonAsync(
            checks,
            static (json, all) => JsonWrite.Map(json, all, static (it, check) => check.WriteJson(it))
        );
    }

    private async ValueTask RegisterAsync(ApiExchange exchange)
    {
        if (
            await AgentRequests.DecodeBodyAsync<CheckDefinition>(exchange, settings) is { } definition
            && await _permissions.MayChangeAsync(exchange, permissions => permissions.Register(definition))
        )
        {
            await AgentRequests.RespondAsync(
                exchange,
                await agent.Agent.Registrar.RegisterCheckAsync(definition, exchange.PresentedToken, exchange.Aborted)
            );
        }
    }

    private async ValueTask DeregisterAsync(ApiExchange exchange)
    {
        if (!await MayChangeCheckAsync(exchange))
        {
            return;
        }

        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.DeregisterCheckAsync(exchange.PathRestText(), exchange.Aborted)
        );
    }

    private async ValueTask ReportAsync(ApiExchange exchange, string status)
    {
        if (!await MayChangeCheckAsync(exchange))
        {
            return;
        }

        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.ReportAsync(
                exchange.PathRestText(),
                status,
                exchange.Query.Get("note"),
                exchange.Aborted
            )
        );
    }

    private async ValueTask UpdateAsync(ApiExchange exchange)
    {
        // While the body arrives, the token can be deleted, and the check's ID can pass to another service.
        if (
            !await MayChangeCheckAsync(exchange)
            || await AgentRequests.DecodeBodyAsync<CheckUpdate>(exchange, settings) is not { } update
            || !await MayChangeCheckAsync(exchange)
        )
        {
            return;
        }

        if (!HealthStatus.IsValid(update.Status))
        {
            await exchange.RespondBadRequestAsync($"Invalid check status: '{update.Status}'");
            return;
        }

        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.ReportAsync(
                exchange.PathRestText(),
                update.Status,
                update.Output,
                exchange.Aborted
            )
        );
    }

    private ValueTask<bool> MayChangeCheckAsync(ApiExchange exchange) =>
        _permissions.MayChangeAsync(exchange, permissions => permissions.ChangeCheck(exchange.PathRestText()));
}
