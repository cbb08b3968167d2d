using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
using Praetor.Model.Rpc;

namespace Praetor.Http.Routing;

// How the fair queue treats the requests of a route. VitalCalls does the same for RPC.
internal sealed partial record Route
{
    public Admission Admission { get; init; }

    /// <summary>How the fair queue treats a request.</summary>
    public RequestKind Classify(ApiExchange exchange, QueueClient client) =>
        Admission switch
        {
            Admission.Probe => RequestKind.Exempt,
            _ when client.IsAnonymous => ClassifyByMethod(exchange, client),
            Admission.Exempt or Admission.SessionUpkeep => RequestKind.Exempt,
            Admission.LocalRegistration => RequestKind.LocalRegistration,
            Admission.OwnSlots => RequestKind.Brief,
            _ => ClassifyByMethod(exchange, client),
        };

    private RequestKind ClassifyByMethod(ApiExchange exchange, QueueClient client)
    {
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
        if (Admission != Admission.Kv)
        {
            return Admission is Admission.Session or Admission.SessionRead or Admission.SessionUpkeep;
        }

        return exchange.Method == "GET"
            ? !IsBlocking(query) || query.Has("consistent")
            : query.Has("acquire") || query.Has("release");
    }

    private RequestKind ClassifyRead(ApiExchange exchange, QueueClient client)
    {
        var query = exchange.Query;
        if (Admission == Admission.Kv && !client.IsAnonymous)
        {
            var isList = query.Has("recurse") || query.Has("keys");
            return client.LockedKeys.ClassifyKvRead(exchange.PathRest, isList, IsBlocking(query));
        }

        if (IsBlocking(query) || Admission == Admission.Watch)
        {
            return RequestKind.BlockingQuery;
        }

        return Admission == Admission.SessionRead && !client.IsAnonymous ? RequestKind.Exempt : RequestKind.Read;
    }

    private static bool IsBlocking(QueryParameters query) => query.Get("index") is not ("" or "0") || query.Has("hash");
}
