using Praetor.Http.Exchanges;

namespace Praetor.Http.Routing;

/// <summary>Answers one request. The exchange knows what was asked and writes the answer.</summary>
internal delegate ValueTask ApiHandler(ApiExchange exchange);

/// <summary>
/// A path of the API with the methods it takes, in the order in which Consul's <c>Allow</c> header names them.
/// </summary>
/// <param name="Pattern">
/// The path. One that ends in a slash matches all that begins with it; the longest pattern wins, as in Go's ServeMux.
/// </param>
/// <param name="Methods">
/// The methods it takes, besides OPTIONS. None if the handler gets every request, since what it takes depends on the
/// rest of the path.
/// </param>
/// <param name="Handler">What answers them.</param>
internal sealed partial record Route(string Pattern, IReadOnlyList<string> Methods, ApiHandler Handler)
{
    /// <summary>The value of the <c>Allow</c> header.</summary>
    public string Allow { get; } = "OPTIONS," + string.Join(',', Methods);

    /// <summary>
    /// The path in labels of metrics: <c>v1_kv_</c> is all keys, <c>v1_query</c> the queries and <c>v1_query_</c> one
    /// of them.
    /// </summary>
    public string Label { get; } = Pattern.TrimStart('/').Replace('/', '_');

    /// <summary>Whether the handler decides which methods it takes.</summary>
    public bool TakesAll => Methods.Count == 0;

    /// <summary>
    /// Whether it is none of the API, but for debuggers of Go programs: the rules and headers of the API don't apply to
    /// it.
    /// </summary>
    public bool IsForDebuggers { get; init; }

    /// <summary>Whether only a token in a header counts.</summary>
    public bool IgnoresTokenParameter { get; init; }

    public bool Takes(string method)
    {
        if (TakesAll)
        {
            return true;
        }

        foreach (var taken in Methods)
        {
            if (string.Equals(taken, method, StringComparison.Ordinal))
            {
                return true;
            }
        }

        return false;
    }
}
