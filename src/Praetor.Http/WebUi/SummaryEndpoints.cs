using System.Globalization;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Summaries;

namespace Praetor.Http.WebUi;

/// <summary>
/// Serves <c>/v1/praetor/summary</c> and <c>/v1/praetor/keys</c>, whose responses stay small even if the state is
/// large. Consul does not have these endpoints.
/// </summary>
internal sealed class SummaryEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/summary", Scope.Namespace, $"{Common.Blocking} services nodes search", SummaryAsync)
            {
                ConsulPaths = static _ => ["/v1/catalog/nodes", "/v1/catalog/services", "/v1/health/state/"],
            },
            new("GET /v1/praetor/keys", Scope.Namespace, $"{Common.Blocking} locked contains", KeysAsync)
            {
                ConsulPaths = static _ => ["/v1/kv/"],
            },
        ];

    private async ValueTask SummaryAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var request = new CatalogSummaryRequest
        {
            Datacenter = options.Datacenter,
            Services = ParseCount(exchange.Query.Get("services")),
            Nodes = ParseCount(exchange.Query.Get("nodes")),
            Search = exchange.Query.Get("search"),
        };
        if (ReadableCatalog.Validate(request) is { } fault)
        {
            await exchange.RespondBadRequestAsync(fault);
            return;
        }

        var result = await Reads.RequestAsync(exchange, agent, CatalogMethods.Summary, options.ApplyTo(request));
        if (result.TryGet(out var reply, out var error))
        {
            MetaHeaders.Set(exchange.Headers, reply);
            await exchange.RespondWithJsonAsync(reply.Summary);
            return;
        }

        var isConsul = error.IsUnknownMethod;
        await (isConsul ? SummarizeHereAsync(exchange, request) : exchange.RespondWithErrorAsync(error));
    }

    /// <summary>Returns -1 if the text is not a valid count.</summary>
    private static int ParseCount(string text) =>
        text.Length == 0 ? 0
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) ? count
        : -1;

    private ValueTask SummarizeHereAsync(ApiExchange exchange, CatalogSummaryRequest request) =>
        Reads.ReadAsync(
            exchange,
            agent,
            CatalogMethods.NodeDump,
            static datacenter => new DCSpecificRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            (it, reply) => it.RespondWithJsonAsync(ReadableCatalog.FromNodeDumps(reply.Dump ?? []).Summarize(request))
        );

    private ValueTask KeysAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            KvMethods.Search,
            datacenter => new KeySearchRequest
            {
                Datacenter = datacenter,
                OnlyLocked = exchange.Query.Has("locked"),
                Contains = exchange.Query.Get("contains"),
            },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Entries ?? [])
        );
}
