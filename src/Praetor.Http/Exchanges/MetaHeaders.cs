using System.Globalization;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Caching;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

/// <summary>Sets the response headers for a query's index and freshness.</summary>
internal static class MetaHeaders
{
    /// <summary>
    /// Sets the standard query headers. The index is at least 1, because 0 would make a client poll in a tight loop.
    /// </summary>
    public static void Set(IHeaderDictionary headers, QueryMeta meta)
    {
        headers["X-Consul-Index"] = Math.Max(meta.Index, 1).ToString(CultureInfo.InvariantCulture);
        SetLeaderContact(headers, meta);
        headers["X-Consul-Query-Backend"] = meta.Backend == 0 ? "blocking-query" : "streaming";
        SetFiltered(headers, meta.ResultsFilteredByAcls);
    }

    /// <summary>Reports that the agent has filtered the results by ACLs, unless the client is anonymous.</summary>
    public static void SetFiltered(IHeaderDictionary headers, Authorizer permissions, bool isFiltered) =>
        SetFiltered(headers, isFiltered && !permissions.IsAnonymous);

    /// <summary>Reports that a server has filtered the results by ACLs.</summary>
    public static void SetFiltered(IHeaderDictionary headers, bool isFiltered)
    {
        if (isFiltered)
        {
            headers["X-Consul-Results-Filtered-By-Acls"] = "true";
        }
    }

    /// <summary>
    /// For endpoints where Consul sets the headers after the status. Only clients that accept gzip receive the headers
    /// there, because compression delays them until the body is written.
    /// </summary>
    public static void SetAfterStatus(ApiExchange exchange, QueryMeta meta)
    {
        if (AcceptEncoding.TakesGzip(exchange.RequestHeaders.AcceptEncoding))
        {
            Set(exchange.Headers, meta);
        }
    }

    /// <summary>Reports a cache hit or miss, and the age of a cached response.</summary>
    public static void SetCache<T>(IHeaderDictionary headers, CachedReply<T> cached)
    {
        if (cached.Result.Error is not null)
        {
            return;
        }

        headers["X-Cache"] = cached.Age is null ? "MISS" : "HIT";
        if (cached.Age is { } age)
        {
            headers.Age = ((long)age.TotalSeconds).ToString(CultureInfo.InvariantCulture);
        }
    }

    /// <summary>Sets only the headers about the leader, as for a transaction.</summary>
    public static void SetLeaderContact(IHeaderDictionary headers, QueryMeta meta)
    {
        headers["X-Consul-Knownleader"] = meta.KnownLeader ? "true" : "false";
        headers["X-Consul-Lastcontact"] =
            meta.LastContact.Nanoseconds == 0
                ? "0"
                : (meta.LastContact.Nanoseconds / 1_000_000).ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Sets default values for an error response, whose freshness is unknown.</summary>
    public static void SetUnknown(IHeaderDictionary headers)
    {
        headers["X-Consul-Index"] = "1";
        headers["X-Consul-Knownleader"] = "false";
        headers["X-Consul-Lastcontact"] = "0";
        headers["X-Consul-Query-Backend"] = "blocking-query";
    }

    /// <summary>
    /// Sets the standard query headers and the effective consistency, as for catalog and health responses.
    /// </summary>
    public static void SetWithConsistency(IHeaderDictionary headers, QueryMeta meta)
    {
        Set(headers, meta);
        if (meta.ConsistencyLevel.Length > 0)
        {
            headers["X-Consul-Effective-Consistency"] = meta.ConsistencyLevel;
        }
    }
}
