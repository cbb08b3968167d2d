using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Wire;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Http.Intentions;

/// <summary>Single intentions, named by their services or by ID: <c>/v1/connect/intentions</c>.</summary>
internal sealed class IntentionEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new(
                "GET POST /v1/connect/intentions",
                Scope.Namespace,
                $"{Common.Blocking} filter",
                Guarded(it =>
                    HttpMethods.IsGet(it.Method) ? ListAsync(it) : WriteByIdAsync(it, IntentionRequest.Create)
                )
            ),
            new("GET /v1/connect/intentions/match", Scope.Namespace, $"{Common.Blocking} cached by name", MatchAsync),
            new(
                "GET /v1/connect/intentions/check",
                Scope.Namespace,
                $"{Common.Read} source destination source-type",
                CheckAsync
            ),
            new(
                "GET PUT DELETE /v1/connect/intentions/exact",
                Scope.Namespace,
                $"{Common.Read} source destination",
                Guarded(ExactAsync)
            ),
            new("GET PUT DELETE /v1/connect/intentions/", Scope.Namespace, Common.Read, Guarded(ByIdAsync))
            {
                ScopeByMethod = new() { ["GET"] = Scope.Global, ["DELETE"] = Scope.DefaultNamespace },
            },
        ];

    private ApiHandler Guarded(ApiHandler response) =>
        LargeBodies.Guard(agent, response, AclAccess.Write, AclResource.Intention);

    private ValueTask ListAsync(ApiExchange exchange) =>
        Reads.ReadAsync(
            exchange,
            agent,
            IntentionMethods.List,
            static datacenter => new IntentionListRequest { Datacenter = datacenter },
            MetaHeaders.Set,
            static (it, reply) => it.RespondWithJsonListAsync(reply.Intentions)
        );

    private ValueTask MatchAsync(ApiExchange exchange) =>
        IntentionNames.ParseMatch(exchange.Query).TryGet(out var match, out var rejection)
            ? Reads.ReadCatalogAsync(
                exchange,
                agent,
                IntentionMethods.Match,
                datacenter => new IntentionQueryRequest { Datacenter = datacenter, Match = match },
                static (it, reply) =>
                    it.RespondWithJsonAsync(it.Query.All("name").Zip(reply.Matches ?? []), WriteMatches)
            )
            : exchange.RespondWithErrorAsync(rejection);

    /// <summary>As in Consul, a name without intentions has the value <c>null</c>.</summary>
    private static void WriteMatches(
        Utf8JsonWriter json,
        IEnumerable<(string Name, IReadOnlyList<Intention>? Intentions)> matches
    )
    {
        json.WriteStartObject();
        foreach (
            var (name, intentions) in matches
                .DistinctBy(static it => it.Name)
                .OrderBy(static it => it.Name, StringComparer.Ordinal)
        )
        {
            json.WritePropertyName(name);
            JsonWrite.List(json, intentions is [] ? null : intentions, static (writer, it) => it.WriteJson(writer));
        }

        json.WriteEndObject();
    }

    private async ValueTask CheckAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var fault))
        {
            await exchange.RespondBadRequestAsync(fault);
            return;
        }

        if (
            !IntentionNames
                .ParseSourceAndDestination(exchange.Query, allowsPeer: false)
                .TryGet(out var ends, out var rejection)
        )
        {
            await exchange.RespondWithErrorAsync(rejection);
            return;
        }

        var check = new IntentionQueryCheck
        {
            SourceNS = Intention.DefaultNamespace,
            SourceName = ends.SourceName,
            DestinationNS = Intention.DefaultNamespace,
            DestinationName = ends.DestinationName,
            SourceType = exchange.Query.Has("source-type")
                ? exchange.Query.Get("source-type")
                : IntentionSource.ConsulType,
        };
        var request = options.ApplyTo(new IntentionQueryRequest { Datacenter = options.Datacenter, Check = check });
        var result = await agent.Server.CallAsync(IntentionMethods.Check, request, exchange.Aborted);
        await (
            result.TryGet(out var reply, out var error)
                ? exchange.RespondWithJsonAsync(reply)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask ExactAsync(ApiExchange exchange)
    {
        var isRead = HttpMethods.IsGet(exchange.Method);
        if (
            !IntentionNames
                .ParseSourceAndDestination(exchange.Query, allowsPeer: isRead)
                .TryGet(out var ends, out var rejection)
        )
        {
            await exchange.RespondWithErrorAsync(rejection);
            return;
        }

        if (ends.SourceName.Length == 0 || ends.DestinationName.Length == 0)
        {
            await exchange.RespondWithErrorAsync(
                RpcError.Invalid("the query parameters 'source' and 'destination' must each name a service")
            );
            return;
        }

        if (isRead)
        {
            await GetAsync(exchange, new IntentionQueryRequest { Exact = ends });
            return;
        }

        var isWrite = HttpMethods.IsPut(exchange.Method);
        if (
            (isWrite ? await AgentRequests.DecodeBodyAsync<IntentionBody>(exchange, settings) : IntentionBody.Empty) is
            { Intention: var body }
        )
        {
            var named = body with { ID = "", SourceName = ends.SourceName, DestinationName = ends.DestinationName };
            await ApplyAsync(exchange, isWrite ? IntentionRequest.Upsert : IntentionRequest.Delete, named);
        }
    }

    private ValueTask ByIdAsync(ApiExchange exchange)
    {
        var id = exchange.PathRestText();
        return exchange.Method switch
        {
            "PUT" => WriteByIdAsync(exchange, IntentionRequest.Update),
            "DELETE" => ApplyAsync(exchange, IntentionRequest.Delete, new Intention { ID = id }),
            _ when id.Length > 0 && UuidText.ValidateLookup(id, "config entry") is { } fault =>
                exchange.RespondBadRequestAsync(fault),
            _ => GetAsync(exchange, new IntentionQueryRequest { IntentionID = id }),
        };
    }

    /// <summary>As in Consul, a single intention has no headers for its index and freshness.</summary>
    private ValueTask GetAsync(ApiExchange exchange, IntentionQueryRequest request) =>
        Reads.ReadAsync(
            exchange,
            agent,
            IntentionMethods.Get,
            datacenter => request with { Datacenter = datacenter },
            static (_, _) => { },
            static (it, reply) =>
                reply.Intentions is [var found, ..]
                    ? it.RespondWithJsonAsync(found)
                    : it.RespondWithErrorAsync(RpcError.IntentionNotFound),
            marksErrors: false
        );

    private async ValueTask WriteByIdAsync(ApiExchange exchange, string op)
    {
        var body = await exchange.ReadBodyAsync(settings.BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, settings.BodySizeMax);
            return;
        }

        Intention intention;
        try
        {
            intention = GoJson.Decode<IntentionBody>(body.Bytes).Intention;
        }
        catch (JsonFormatException bad)
        {
            await (
                op == IntentionRequest.Create
                    ? exchange.RespondWithErrorAsync(RpcError.Invalid($"Failed to decode request body: {bad.Message}"))
                    : exchange.RespondBadRequestAsync($"Request decode failed: {bad.Message}")
            );
            return;
        }

        await (
            ValidateTenancy(intention) is { } fault
                ? exchange.RespondBadRequestAsync(fault)
                : ApplyAsync(
                    exchange,
                    op,
                    op == IntentionRequest.Create ? intention : intention with { ID = exchange.PathRestText() }
                )
        );
    }

    private static string? ValidateTenancy(Intention intention)
    {
        return Validate("SourceNS", intention.SourceNS, "Namespaces")
            ?? Validate("DestinationNS", intention.DestinationNS, "Namespaces")
            ?? Validate("SourcePartition", intention.SourcePartition, "Partitions")
            ?? Validate("DestinationPartition", intention.DestinationPartition, "Partitions");

        static string? Validate(string field, string value, string feature) =>
            value is "" or Intention.DefaultNamespace
                ? null
                : $"Invalid {field}({value}): {feature} is a Consul Enterprise feature";
    }

    private async ValueTask ApplyAsync(ApiExchange exchange, string op, Intention intention)
    {
        // Ignore the requested datacenter, because all writes go to the primary.
        var request = new IntentionRequest
        {
            Token = exchange.Token,
            Op = op,
            Intention = new(intention),
        };
        var result = await agent.Server.CallAsync(IntentionMethods.Apply, request, exchange.Aborted);
        await (
            !result.TryGet(out var id, out var error) ? exchange.RespondWithErrorAsync(error)
            : op is IntentionRequest.Create or IntentionRequest.Update ? exchange.RespondWithIdAsync(id)
            : exchange.RespondWithJsonAsync(true)
        );
    }
}
