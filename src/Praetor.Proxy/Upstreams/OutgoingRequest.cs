using System.Collections.Frozen;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Upstreams;

/// <summary>A request as an upstream receives it, with either version of HTTP.</summary>
internal sealed class OutgoingRequest
{
    // Kestrel closes the whole connection if the headers and the trailers of a request are more than 200 together.
    private const int TrailersMax = 50;

    // An exchange writes the host and the framing itself, so that they always agree with the bytes that it sends.
    // Kestrel has already responded to Expect. The other headers apply to one connection (RFC 9110, section 7.6.1).
    private static readonly FrozenSet<string> NotForwarded = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        [.. HopFields.Standard, "Host", "Content-Length", "Expect", "HTTP2-Settings"]
    );

    public required string Method { get; init; }

    /// <summary>The path and the query, in visible ASCII characters.</summary>
    public required string Target { get; init; }

    public required string Authority { get; init; }

    /// <summary>The client's headers, after filters and routes have changed them.</summary>
    public required IHeaderDictionary Headers { get; init; }

    /// <inheritdoc cref="Matching.RequestAttributes.RepeatedHeaders"/>
    public IReadOnlyDictionary<string, StringValues>? RepeatedHeaders { get; init; }

    /// <summary>Null if the request has no body.</summary>
    public RequestBody? Body { get; init; }

    /// <summary>Pays for the bytes that wait in the exchange.</summary>
    public RequestCharge? Charge { get; init; }

    public bool IsWebSocket { get; init; }

    /// <summary>Whether the request has <c>TE: trailers</c>, which gRPC servers require.</summary>
    public bool AcceptsTrailers { get; init; }

    /// <summary>
    /// The value of <c>Content-Length</c>, or null if the request has none. A request without a body has the length 0
    /// if the client has said so, or if its method normally has a body (RFC 9110, section 8.6).
    /// </summary>
    public long? Length
    {
        get
        {
            if (Body is not null)
            {
                return Body.DeclaredLength;
            }

            return Headers.ContentLength is not null || ExpectsBody(Method) ? 0 : null;
        }
    }

    /// <summary>
    /// Whether a method normally has a body. A server may ignore the body of another method, and take that body for the
    /// next request on the connection.
    /// </summary>
    public static bool ExpectsBody(string method) => method is "POST" or "PUT" or "PATCH";

    /// <summary>Whether sending a request twice has the effect of sending it once (RFC 9110, section 9.2.2).</summary>
    public static bool IsIdempotent(string method) =>
        method is "GET" or "HEAD" or "OPTIONS" or "TRACE" or "PUT" or "DELETE";

    /// <summary>The headers that the upstream receives.</summary>
    /// <param name="joinsValues">
    /// Whether a repeated header becomes one value, as intentions read it. A gRPC library does not split such a value.
    /// </param>
    /// <exception cref="FormatException">A filter has added a header that could begin another header.</exception>
    public IEnumerable<(string Name, string Value)> ForwardedHeaders(bool joinsValues) =>
        AcceptsTrailers ? Filter(Headers, joinsValues).Append(("TE", "trailers")) : Filter(Headers, joinsValues);

    /// <summary>
    /// The trailers that an HTTP/2 upstream receives. Call it after the body has been read to its end.
    /// </summary>
    /// <exception cref="FormatException">A trailer is malformed, or there are more than 50.</exception>
    public IEnumerable<(string Name, string Value)> ForwardedTrailers() =>
        Body?.Trailers switch
        {
            null or { Count: 0 } => [],
            var trailers when trailers.Sum(static it => it.Value.Count) > TrailersMax => throw new FormatException(
                "The request has too many trailers."
            ),
            var trailers => Filter(trailers, joinsValues: false),
        };

    private IEnumerable<(string Name, string Value)> Filter(IHeaderDictionary headers, bool joinsValues)
    {
        foreach (var (name, values) in headers)
        {
            if (NotForwarded.Contains(name))
            {
                continue;
            }

            var sent = joinsValues ? values : Separate(name, values);
            foreach (
                var text in joinsValues || HeaderSyntax.StaysJoined(name, sent)
                    ? new StringValues(HeaderSyntax.Join(name, values))
                    : sent
            )
            {
                var value = HeaderSyntax.Trim(text);
                yield return HeaderSyntax.IsName(name) && HeaderSyntax.IsValue(value)
                    ? (name, value)
                    : throw new FormatException("A header contains a character that is not allowed.");
            }
        }
    }

    /// <summary>Restores the client's values, unless a filter or a route has replaced their joined form.</summary>
    private StringValues Separate(string name, StringValues values) =>
        RepeatedHeaders?.TryGetValue(name, out var given) == true
        && values is [var first, ..]
        && first == HeaderSyntax.Join(name, given)
            ? StringValues.Concat(given, values.ToArray()[1..])
            : values;
}
