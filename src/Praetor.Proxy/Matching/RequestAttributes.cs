using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Limits;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Matching;

/// <summary>The attributes of an HTTP request that routes, intentions and access logs read.</summary>
/// <param name="Target">The path and query string as forwarded. It is normalized, but still escaped.</param>
/// <param name="Headers">Each byte of a value is one character.</param>
internal sealed record RequestAttributes(string Method, string Target, IHeaderDictionary Headers)
{
    // The budget for all regular expressions of a request, about 0.15 s. The owner of one service can write patterns
    // for a gateway that many services share.
    private const long StepsMax = 10_000_000;

    private StepBudget? _steps;

    /// <summary>For the rules of a connection that carries no HTTP.</summary>
    public static RequestAttributes None { get; } = new("", "", new HeaderDictionary());

    /// <summary>The target without the query.</summary>
    public string Path { get; } =
        Target.IndexOf('?', StringComparison.Ordinal) is >= 0 and var end ? Target[..end] : Target;

    /// <summary>The path as a servlet container reads it, or null if it has no parameter such as <c>;x</c>.</summary>
    public string? PathWithoutParameters =>
        Path.Contains(';', StringComparison.Ordinal) ? field ??= RequestPath.RemoveParameters(Path) : null;

    public string Scheme { get; init; } = "http";

    /// <summary>
    /// The separate values of the headers that the client has repeated, which an HTTP/2 upstream receives in place of
    /// their joined form. Null if there are none.
    /// </summary>
    public Dictionary<string, StringValues>? RepeatedHeaders { get; set; }

    /// <summary>
    /// The claims of each verified JWT, under the key that its provider names; null if there is none.
    /// </summary>
    public Dictionary<string, ForeignJson>? Claims { get; set; }

    /// <summary>The request's remaining budget for regular expressions.</summary>
    public StepBudget Steps => _steps ??= new(StepsMax, CancellationToken.None);

    /// <summary>Whether a route or an intention has matched the request against a regular expression.</summary>
    public bool HasUsedRegex => _steps is not null;

    /// <summary>
    /// Whether a regular expression has exhausted the budget, which makes all match results unreliable.
    /// </summary>
    public bool IsTooCostly => _steps?.IsExhausted == true;

    /// <summary>Returns a copy with a fresh budget, for another evaluation.</summary>
    public RequestAttributes WithAllSteps() => this with { _steps = null };

    /// <summary>
    /// The value of a header or a pseudo-header such as <c>:method</c>; null if it is missing. Repeated headers are
    /// joined with commas.
    /// </summary>
    public string? Header(string name) =>
        name switch
        {
            ":method" => Method,
            ":path" => Target,
            ":scheme" => Scheme,
            ":authority" => Headers.Host.ToString(),
            _ => Headers.TryGetValue(name, out var values) ? DecodeText(string.Join<string?>(',', values)) : null,
        };

    /// <summary>The first value of a query parameter, still escaped; null if it is missing.</summary>
    public string? Parameter(string name) =>
        Path.Length < Target.Length ? FindValue(Target.AsSpan(Path.Length + 1), '&', name) : null;

    /// <summary>The first value of a cookie, without quotes around it; null if it is missing.</summary>
    public string? Cookie(string name) =>
        FindValue(string.Join<string?>(';', Headers.Cookie), ';', name) is var value
        && value is ['"', .. var inner, '"']
            ? inner
            : value;

    /// <summary>Returns a copy that later header changes do not affect.</summary>
    public RequestAttributes Frozen()
    {
        var copy = new HeaderDictionary(Headers.Count);
        foreach (var (name, values) in Headers)
        {
            copy.Add(name, values);
        }

        return this with
        {
            Headers = copy,
            RepeatedHeaders = null,
        };
    }

    public static string DecodeText(string bytes) =>
        Ascii.IsValid(bytes) ? bytes : Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(bytes));

    private static string? FindValue(ReadOnlySpan<char> pairs, char separator, string name)
    {
        foreach (var range in pairs.Split(separator))
        {
            var pair = pairs[range].Trim(' ');
            if (pair.StartsWith(name) && pair[name.Length..] is var rest and ([] or ['=', ..]))
            {
                return rest.IsEmpty ? "" : rest[1..].ToString();
            }
        }

        return null;
    }
}
