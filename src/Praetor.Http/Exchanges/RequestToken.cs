using Microsoft.AspNetCore.Http;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Finds a request's ACL token in <c>?token=</c>, X-Consul-Token or Authorization: Bearer, in that order.
/// </summary>
internal static class RequestToken
{
    /// <summary>Returns the token, or an empty string if the agent's default token applies.</summary>
    public static string Find(QueryParameters query, IHeaderDictionary headers) =>
        query.Get("token") is { Length: > 0 } parameter ? parameter : InHeaders(headers);

    /// <summary>Finds the token in the headers only.</summary>
    public static string InHeaders(IHeaderDictionary headers)
    {
        if (headers.TryGetValue("X-Consul-Token", out var values) && values is [{ Length: > 0 } header, ..])
        {
            return header;
        }

        return headers.Authorization is [{ } authorization, ..] ? Bearer(authorization) : "";
    }

    private static string Bearer(string authorization)
    {
        var words = authorization.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return words is [var scheme, var token, ..] && scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase)
            ? token
            : "";
    }
}
