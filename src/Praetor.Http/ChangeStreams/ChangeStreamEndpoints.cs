using Praetor.Http.Exchanges;
using Praetor.Http.Readers;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.ChangeStreams;
using Praetor.ServerCalls.Readers;

namespace Praetor.Http.ChangeStreams;

/// <summary>
/// The change stream: <c>/v1/praetor/watch</c>. The agent requests the next part from a server only when it has sent
/// the previous part, so a slow client has no queue.
/// </summary>
internal sealed class ChangeStreamEndpoints(ApiAgent agent)
{
    // Ignoring one of these would send other records than the client expects.
    private static readonly string[] Unsupported = ["filter", "passing", "tag", "node-meta", "peer", "consistent"];

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/watch", Scope.Namespace, "dc prefix service cursor", StreamChangesAsync)
            {
                Admission = Admission.Watch,
                ConsulPaths = static query => [query.Has("prefix") ? "/v1/kv/" : "/v1/health/service/"],
            },
        ];

    private ValueTask StreamChangesAsync(ApiExchange exchange)
    {
        var query = exchange.Query;
        if (query.Has("prefix") ? query.Has("service") : query.Get("service").Length == 0)
        {
            return exchange.RespondBadRequestAsync(
                "Pass either ?prefix= with a KV prefix or ?service= with a service name"
            );
        }

        if (Array.Find(Unsupported, query.Has) is { } name)
        {
            return exchange.RespondBadRequestAsync($"The change stream does not support ?{name}. Remove the parameter");
        }

        var header = exchange.RequestHeaders["Last-Event-ID"].ToString();
        var cursor = header.Length > 0 ? header : query.Get("cursor");
        var request = new ChangeStreamRequest
        {
            Datacenter = ReadOptions.GetDatacenter(query, agent.Datacenter),
            Token = exchange.Token,
            AllowStale = true,
            Service = query.Get("service"),
            Prefix = query.Get("prefix"),
            Cursor = ChangeStreamCursor.Parse(cursor),
        };
        return cursor.Length > 0 && request.Cursor is null
            ? exchange.RespondBadRequestAsync("Invalid cursor. Pass the id of an event, or no cursor")
            : StreamAsync(exchange, request);
    }

    private async ValueTask StreamAsync(ApiExchange exchange, ChangeStreamRequest first)
    {
        using var reader = agent.Process.Reads.Hold(
            first.Service.Length > 0
                ? ReaderEndpoints.CreateRead(exchange, ReadSubject.Service, first.Service)
                : ReaderEndpoints.CreateRead(exchange, ReadSubject.Prefix, first.Prefix)
        );
        var events = new ChangeStreamWriter(exchange, agent.ChooseTranslation(exchange));
        for (var request = first; request is not null; )
        {
            request = await SendNextAsync(exchange, events, request);

            // The other streams send their events before this one prepares its next call. A fast client also cannot
            // keep its slot in the fair queue for a whole state.
            await Task.Yield();
        }
    }

    /// <summary>Returns the next request, or null after an error.</summary>
    private async ValueTask<ChangeStreamRequest?> SendNextAsync(
        ApiExchange exchange,
        ChangeStreamWriter events,
        ChangeStreamRequest request
    )
    {
        var result = await agent.Server.CallAsync(ChangeStreamMethods.Read, request, exchange.Aborted);
        if ((result.Error ?? exchange.HoldEvents(Measure(result.Value))) is { } error)
        {
            await (exchange.HasStarted ? events.SendErrorAsync(error) : exchange.RespondWithErrorAsync(error));
            return null;
        }

        if (!exchange.HasStarted)
        {
            await exchange.OpenEventsAsync();
        }

        await events.SendAsync(result.Value);

        // The operator may have replaced the agent's default token.
        return request.ContinueAfter(result.Value) with
        {
            Token = exchange.Token,
        };
    }

    /// <summary>A local reply counts too, because a slow client keeps its records after the history drops them.</summary>
    private static long Measure(ChangeStreamReply reply) =>
        reply.State?.Bytes ?? reply.Changes?.Sum(static it => it.Bytes) ?? 0;
}
