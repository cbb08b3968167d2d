using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;

namespace Praetor.Http.Mesh;

/// <summary>The services that peers may use: <c>/v1/exported-services</c>.</summary>
internal sealed class ExportedServicesEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [new("GET /v1/exported-services", Scope.Namespace, $"{Common.Blocking} filter", ReadAsync)];

    /// <summary>
    /// A blocking query returns when the config entry changes, but not when a new service matches its wildcard.
    /// </summary>
    private ValueTask ReadAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            ConfigEntryMethods.Get,
            static datacenter => new ConfigEntryQuery
            {
                Datacenter = datacenter,
                Kind = ConfigEntryKinds.ExportedServices,
                Name = ExportedServices.Default,
            },
            MetaHeaders.Set,
            (it, reply) => RespondAsync(it, reply.Entry?.As<ExportedServices>() ?? ExportedServices.Empty),
            marksErrors: false
        );

    private async ValueTask RespondAsync(ApiExchange exchange, ExportedServices stored)
    {
        if (
            !RecordFilter.TryRead<ResolvedExportedService>(
                exchange.Query.Get("filter"),
                exchange.Aborted,
                out var filter,
                out var fault
            )
        )
        {
            await exchange.RespondWithErrorAsync(RpcError.Invalid(fault.Message));
            return;
        }

        if (!(await WithPeersAsync(exchange, stored)).TryGet(out var entry, out var failure))
        {
            await exchange.RespondWithErrorAsync(failure);
            return;
        }

        IEnumerable<string> all = [];
        if (entry.Services?.Any(static service => service.Name == "*") == true)
        {
            var request = new DCSpecificRequest
            {
                Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
                Token = exchange.Token,
                // Excludes proxies and gateways.
                Filter = "ServiceKind == \"\"",
            };
            var services = await agent.Server.CallAsync(CatalogMethods.ListServices, request, exchange.Aborted);
            if (!services.TryGet(out var reply, out var error))
            {
                await exchange.RespondWithErrorAsync(error);
                return;
            }

            all = reply.Services?.Keys ?? [];
        }

        // The servers never export their own service, even if the config entry names it.
        var exported = ResolvedExportedService.Resolve(entry, all).Where(static it => it.Service != "consul").ToList();
        if (await AgentRequests.FilterAsync(exchange, filter, exported) is { } matching)
        {
            await exchange.RespondWithJsonListAsync(matching);
        }
    }

    private async ValueTask<RpcResult<ExportedServices>> WithPeersAsync(ApiExchange exchange, ExportedServices stored)
    {
        // Servers of Consul have no groups to list.
        if (!stored.SamenessGroups().Any())
        {
            return stored;
        }

        var request = new ConfigEntryQuery
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Kind = ConfigEntryKinds.SamenessGroup,
        };
        return (await agent.Server.CallAsync(ConfigEntryMethods.List, request, exchange.Aborted)).TryGet(
            out var groups,
            out var error
        )
            ? stored.WithGroupsExpanded(name =>
                groups.Entries?.FirstOrDefault(it => NameCase.Same(it.Name, name))?.As<SamenessGroup>()
            )
            : error;
    }
}
