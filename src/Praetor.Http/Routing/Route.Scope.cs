using Praetor.Http.Exchanges;

namespace Praetor.Http.Routing;

// Which namespaces and admin partitions a route rejects.
internal sealed partial record Route
{
    /// <summary>The methods that do not have the route's <see cref="Scope"/>.</summary>
    public Dictionary<string, Scope>? ScopeByMethod { get; init; }

    /// <summary>Whether a namespace or partition selects other records than those that Praetor has.</summary>
    public static bool IsForeign(string? name) =>
        !string.IsNullOrEmpty(name) && !name.Equals("default", StringComparison.OrdinalIgnoreCase);

    public Scope GetScope(string method) => ScopeByMethod?.GetValueOrDefault(method, Scope) ?? Scope;

    /// <summary>Returns the error for a rejected namespace or partition, or null. The query must be parsed.</summary>
    public string? ValidateScope(ApiExchange exchange)
    {
        var scope = GetScope(exchange.Method);
        if (scope == Scope.Global)
        {
            return null;
        }

        var ofNamespace = scope == Scope.Partition ? null : Validate("ns", "X-Consul-Namespace", "Namespaces");
        return ofNamespace ?? Validate("partition", "X-Consul-Partition", "Partitions");

        string? Validate(string parameter, string header, string feature)
        {
            if (IsRejected(exchange.Query.Get(parameter)))
            {
                return $"Invalid query parameter: \"{parameter}\" - {feature} are a Consul Enterprise feature";
            }

            return exchange.RequestHeaders[header] is [var first, ..] && IsRejected(first)
                ? $"Invalid header: \"{header}\" - {feature} are a Consul Enterprise feature"
                : null;
        }

        bool IsRejected(string? name) =>
            scope == Scope.DefaultNamespace ? IsForeign(name) : !string.IsNullOrEmpty(name);
    }
}
