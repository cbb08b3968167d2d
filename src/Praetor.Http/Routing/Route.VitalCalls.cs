using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
using Praetor.Model.Rpc;

namespace Praetor.Http.Routing;

// How the fair queue treats the requests of a route. VitalCalls does the same for RPC.
internal sealed partial record Route
{
    private const string KvPattern = "/v1/kv/";

    /// <summary>Null if the kind depends on the method.</summary>
    private RequestKind? Kind { get; } =
        Pattern switch
        {
            "/v1/session/renew/" or "/v1/session/destroy/" or "/v1/agent/check/update/" => RequestKind.Exempt,
            "/v1/agent/check/pass/" or "/v1/agent/check/warn/" or "/v1/agent/check/fail/" => RequestKind.Exempt,
            "/v1/status/leader" or "/v1/status/peers" or "/v1/praetor/status" => RequestKind.Exempt,
            "/v1/agent/metrics" or "/v1/agent/reload" or "/v1/snapshot" => RequestKind.Exempt,
            "/v1/agent/service/register" or "/v1/agent/check/register" => RequestKind.LocalRegistration,

            // A small transaction can read a large tree.
            "/v1/txn" => RequestKind.Brief,

            // This read can block at a hanging disk, so it must not occupy the seats that all reads share.
            "/v1/agent/host" => RequestKind.Brief,
            _ => null,
        };

    /// <summary>
    /// How the fair queue treats a request. Without a token, only what readiness probes request is exempt.
    /// </summary>
    public RequestKind Classify(ApiExchange exchange, QueueClient client)
    {
        if (Kind is { } kind && (!client.IsAnonymous || Pattern.StartsWith("/v1/status/", StringComparison.Ordinal)))
        {
            return kind;
        }

        if (exchange.Method == "GET")
        {
            return ClassifyRead(exchange, client);
        }

        var length = exchange.RequestHeaders.ContentLength ?? exchange.BodyLength;
        if (client.IsAnonymous || length is not <= FairQueue.SmallWriteBytes)
        {
            return RequestKind.Brief;
        }

        return MayKeepLock(exchange) ? RequestKind.Exempt : RequestKind.SmallWrite;
    }

    /// <summary>
    /// Whether a lock holder may have sent the request, whatever its size and its token. Consul's Go client watches a
    /// lock with a consistent query, and Patroni reads its prefix without blocking.
    /// </summary>
    public bool MayKeepLock(ApiExchange exchange)
    {
        var query = exchange.Query;
        if (Pattern != KvPattern)
        {
            return Pattern.StartsWith("/v1/session/", StringComparison.Ordinal);
        }

        return exchange.Method == "GET"
            ? !IsBlocking(query) || query.Has("consistent")
            : query.Has("acquire") || query.Has("release");
    }

    private RequestKind ClassifyRead(ApiExchange exchange, QueueClient client)
    {
        var query = exchange.Query;
        if (Pattern == KvPattern && !client.IsAnonymous)
        {
            var isList = query.Has("recurse") || query.Has("keys");
            return VitalCalls.ClassifyKvRead(exchange.PathRest, isList, IsBlocking(query));
        }

        if (IsBlocking(query) || Pattern == "/v1/praetor/watch")
        {
            return RequestKind.BlockingQuery;
        }

        return Pattern == "/v1/session/info/" && !client.IsAnonymous ? RequestKind.Exempt : RequestKind.Read;
    }

    private static bool IsBlocking(QueryParameters query) => query.Get("index") is not ("" or "0") || query.Has("hash");
}
