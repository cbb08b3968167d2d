using Praetor.Http.Exchanges;

namespace Praetor.Http.Routing;

/// <summary>Handles one request, and writes the response through the exchange.</summary>
internal delegate ValueTask ApiHandler(ApiExchange exchange);

/// <summary>A path of the API, with the requests that it takes.</summary>
/// <param name="Call">
/// The methods and the pattern, such as <c>GET PUT /v1/snapshot</c>. The methods are in the order of Consul's
/// <c>Allow</c> header.
/// </param>
/// <param name="Scope">Decides whether a request may name a namespace or an admin partition.</param>
/// <param name="Parameters">
/// The query parameters of all methods, separated by spaces, without <c>token</c> and <c>pretty</c>. Tests compare them
/// with the handler's code and with the OpenAPI file. A request may have other parameters too, as in Consul.
/// </param>
/// <param name="Handler">Handles the matching requests.</param>
internal sealed partial record Route(string Call, Scope Scope, string Parameters, ApiHandler Handler)
{
    // No setter, because a `with` expression would not update the properties below.
    public string Call { get; } = Call;

    /// <summary>
    /// The path. A pattern that ends in a slash matches by prefix. The longest pattern wins, as in Go's ServeMux.
    /// </summary>
    public string Pattern { get; } = Call.Split(' ')[^1];

    /// <summary>The allowed methods, besides OPTIONS. Empty if the handler decides from the path.</summary>
    public string[] Methods { get; } = Call.Split(' ')[..^1];

    /// <summary>The value of the <c>Allow</c> header.</summary>
    public string Allow { get; } = "OPTIONS," + string.Join(',', Call.Split(' ')[..^1]);

    /// <summary>
    /// The path in labels of metrics: <c>v1_kv_</c> is all keys, <c>v1_query</c> the queries and <c>v1_query_</c> one
    /// of them.
    /// </summary>
    public string Label { get; } = Call.Split(' ')[^1].TrimStart('/').Replace('/', '_');

    /// <summary>Whether the handler decides which methods it takes.</summary>
    public bool TakesAll => Methods.Length == 0;

    /// <summary>
    /// Whether the route is for Go's debugging tools, so that the API's rules and headers do not apply.
    /// </summary>
    public bool IsForDebuggers { get; init; }

    /// <summary>Whether only a token in a header counts.</summary>
    public bool IgnoresTokenParameter { get; init; }

    /// <summary>
    /// For a route that Consul lacks, returns Consul's endpoints for the data or the action of a request. If
    /// <c>block_endpoints</c> blocks one of them, it also blocks the request. A path that ends in a slash stands for
    /// all paths below it.
    /// </summary>
    public Func<QueryParameters, IEnumerable<string>>? ConsulPaths { get; init; }

    /// <summary>
    /// Whether the path after the pattern is a name that must be taken exactly as it is. The request then reaches the
    /// handler even if the name contains <c>//</c>, a dot segment or an unprintable character. A request body can
    /// create such a name, and the object could otherwise never be addressed again.
    /// </summary>
    public Func<string, bool>? IsExactName { get; init; }

    public bool Takes(string method) => TakesAll || Methods.Contains(method);
}
