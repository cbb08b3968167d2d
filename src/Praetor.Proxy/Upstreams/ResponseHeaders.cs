using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Upstreams;

/// <summary>Validates the headers and trailers of an upstream's response, for both versions of HTTP.</summary>
internal static class ResponseHeaders
{
    /// <summary>Adds a header. A repeated header keeps its separate values, as <c>Set-Cookie</c> requires.</summary>
    /// <exception cref="InvalidResponseException">The header is malformed.</exception>
    public static void Add(IHeaderDictionary headers, string name, string value)
    {
        if (!HeaderSyntax.IsName(name) || !HeaderSyntax.IsValue(value))
        {
            throw new InvalidResponseException("a header contains a character that is not allowed");
        }

        if (!name.Equals("Content-Length", StringComparison.OrdinalIgnoreCase))
        {
            headers[name] = StringValues.Concat(headers[name], value);
            return;
        }

        // RFC 9110, section 8.6: the header may be repeated, but only with the same value.
        if (
            !long.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var length)
            || (headers.ContentLength ?? length) != length
        )
        {
            throw new InvalidResponseException("Content-Length is not a single number");
        }

        headers.ContentLength = length;
    }
}
