using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;

namespace Praetor.Http.PreparedQueries;

/// <summary>Prepared queries: <c>/v1/query</c>.</summary>
internal sealed class PreparedQueryEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const string ExecuteSuffix = "/execute";
    private const string ExplainSuffix = "/explain";

    public IEnumerable<Route> Routes =>
        [
            new(
                "GET POST /v1/query",
                Scope.Global,
                Common.Blocking,
                LargeBodies.Guard(
                    agent,
                    exchange => HttpMethods.IsGet(exchange.Method) ? ListAsync(exchange) : CreateAsync(exchange),
                    AclAccess.Write,
                    AclResource.Query
                )
            ),
            new(
                "/v1/query/",
                Scope.Global,
                $"{Common.Blocking} cached near limit connect",
                LargeBodies.Guard(agent, OneAsync, AclAccess.Write, AclResource.Query)
            ),
        ];

    /// <summary>The action is matched as a suffix, because a query's name may contain slashes.</summary>
    private ValueTask OneAsync(ApiExchange exchange)
    {
        var rest = exchange.PathRestText();
        var isExecution = rest.EndsWith(ExecuteSuffix, StringComparison.Ordinal);
        var isExplanation = rest.EndsWith(ExplainSuffix, StringComparison.Ordinal);
        var allow = isExecution || isExplanation ? "GET" : "GET,PUT,DELETE";
        return exchange.Method switch
        {
            "OPTIONS" => RespondWithOptionsAsync(exchange, "OPTIONS," + allow),
            "GET" when isExecution => ExecuteAsync(exchange, rest[..^ExecuteSuffix.Length]),
            "GET" when isExplanation => ExplainAsync(exchange, rest[..^ExplainSuffix.Length]),
            "GET" => GetAsync(exchange, rest),
            "PUT" when !isExecution && !isExplanation => UpdateAsync(exchange, rest),
            "DELETE" when !isExecution && !isExplanation => DeleteAsync(exchange, rest),
            _ => exchange.RespondNotAllowedAsync(allow),
        };
    }

    private static ValueTask RespondWithOptionsAsync(ApiExchange exchange, string allow)
    {
        exchange.Headers.Allow = allow;
        // Unlike other endpoints, these respond to OPTIONS with a body.
        return exchange.RespondWithJsonAsync(
            allow,
            static (json, _) =>
            {
                json.WriteStartObject();
                json.WriteEndObject();
            }
        );
    }

    private ValueTask ListAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            PreparedQueryMethods.List,
            static datacenter => new DCSpecificRequest { Datacenter = datacenter },
            MetaHeaders.SetWithConsistency,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Queries)
        );

    private ValueTask GetAsync(ApiExchange exchange, string id) =>
        Reads.ReadAsync(
            exchange,
            agent,
            PreparedQueryMethods.Get,
            datacenter => new PreparedQuerySpecificRequest { Datacenter = datacenter, QueryID = id },
            MetaHeaders.SetWithConsistency,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Queries)
        );

    private async ValueTask CreateAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<PreparedQuery>(exchange, settings) is not { } query)
        {
            return;
        }

        var result = await ApplyAsync(exchange, PreparedQueryOp.Create, query);
        await (
            result.TryGet(out var id, out var error)
                ? exchange.RespondWithIdAsync(id)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask UpdateAsync(ApiExchange exchange, string id)
    {
        if (await AgentRequests.DecodeBodyAsync<PreparedQuery>(exchange, settings) is { } query)
        {
            await RespondWithChangeAsync(exchange, PreparedQueryOp.Update, query with { ID = id });
        }
    }

    private ValueTask DeleteAsync(ApiExchange exchange, string id) =>
        RespondWithChangeAsync(exchange, PreparedQueryOp.Delete, PreparedQuery.Empty with { ID = id });

    private async ValueTask RespondWithChangeAsync(ApiExchange exchange, string op, PreparedQuery query)
    {
        var result = await ApplyAsync(exchange, op, query);
        await (
            result.Error is { } error
                ? exchange.RespondWithErrorAsync(error)
                : exchange.RespondAsync(StatusCodes.Status200OK)
        );
    }

    private ValueTask<RpcResult<string>> ApplyAsync(ApiExchange exchange, string op, PreparedQuery query) =>
        agent.Server.CallAsync(
            PreparedQueryMethods.Apply,
            new PreparedQueryRequest
            {
                Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
                Token = exchange.Token,
                Op = op,
                Query = query,
            },
            exchange.Aborted
        );

    private ValueTask ExecuteAsync(ApiExchange exchange, string idOrName)
    {
        var text = exchange.Query.Get("connect");
        var connect = false;
        if (text.Length > 0 && GoNumber.ParseBool(text, out connect) is var fault and not GoNumberFault.None)
        {
            return exchange.RespondBadRequestAsync(
                $"Error parsing 'connect' value: {GoNumber.Describe("ParseBool", text, fault)}"
            );
        }

        return RunAsync(
            exchange,
            PreparedQueryMethods.Execute,
            idOrName,
            connect,
            (it, reply) =>
                it.RespondWithJsonAsync(
                    reply with
                    {
                        Nodes =
                        [
                            .. from instance in reply.Nodes ?? []
                            select NamedPorts.ShowDefault(
                                agent.ChooseTranslation(reply.Datacenter).Translate(instance)
                            ),
                        ],
                    }
                )
        );
    }

    private ValueTask ExplainAsync(ApiExchange exchange, string idOrName) =>
        RunAsync(
            exchange,
            PreparedQueryMethods.Explain,
            idOrName,
            connect: false,
            static (it, reply) => it.RespondWithJsonAsync(reply)
        );

    private ValueTask RunAsync<TReply>(
        ApiExchange exchange,
        RpcMethod<PreparedQueryExecuteRequest, TReply> method,
        string idOrName,
        bool connect,
        Func<ApiExchange, TReply, ValueTask> response
    )
        where TReply : QueryMeta
    {
        var text = exchange.Query.Get("limit");
        var limit = 0L;
        if (text.Length > 0 && GoNumber.ParseDecimal(text, out limit) is var fault and not GoNumberFault.None)
        {
            return exchange.RespondWithErrorAsync(
                RpcError.Invalid($"Bad limit: {GoNumber.Describe("Atoi", text, fault)}")
            );
        }

        return Reads.ReadAsync(
            exchange,
            agent,
            method,
            datacenter => new PreparedQueryExecuteRequest
            {
                Datacenter = datacenter,
                QueryIDOrName = idOrName,
                Limit = (int)Math.Clamp(limit, 0, int.MaxValue),
                Connect = connect,
                Source = new QuerySource
                {
                    Datacenter = datacenter,
                    Node = exchange.Query.Get("near"),
                    IP = ClientSource.ReadAddress(exchange),
                },
                Agent = new QuerySource { Datacenter = agent.Datacenter, Node = agent.NodeName },
            },
            MetaHeaders.SetWithConsistency,
            response
        );
    }
}
