using Praetor.Certificates.Connections;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.RestClient.Requests;

/// <summary>Builds a request whose method and headers come from the definition of a check or a webhook.</summary>
public static class ConfiguredRequest
{
    /// <summary>Adds the values that Go would send.</summary>
    /// <exception cref="UnsentRequestException">The name is invalid.</exception>
    public static void AddHeader(HttpRequestMessage request, string name, IReadOnlyList<string> values)
    {
        if (!HttpToken.IsValid(name))
        {
            throw new UnsentRequestException($"net/http: invalid header field name {GoQuote.Quote(name)}");
        }

        var sent = name.ToUpperInvariant() switch
        {
            // The body determines these headers.
            "CONTENT-LENGTH" or "TRANSFER-ENCODING" or "TRAILER" => [],
            "HOST" or "USER-AGENT" => values.Take(1).Where(static it => it.Length > 0),
            "ACCEPT" when values is ["", ..] => [],
            _ => values,
        };
        foreach (var value in sent.Select(static it => it.Trim(' ', '\t')))
        {
            if (!request.Headers.TryAddWithoutValidation(name, value))
            {
                // .NET keeps headers about the content, such as Content-Type, with the content.
                request.Content ??= new ByteArrayContent([]);
                request.Content.Headers.TryAddWithoutValidation(name, value);
            }
        }

        // .NET would send a value that it cannot parse as a second Host line.
        if (request.Headers.NonValidated.Contains("Host") && request.Headers.Host is null)
        {
            throw new UnsentRequestException("http: invalid Host header. Write it as HOST or HOST:PORT.");
        }
    }

    /// <summary>Adds a header, unless the request already has that header.</summary>
    public static void AddDefaultHeader(HttpRequestMessage request, string name, string value)
    {
        if (
            !request.Headers.NonValidated.Contains(name)
            && request.Content?.Headers.NonValidated.Contains(name) != true
        )
        {
            AddHeader(request, name, [value]);
        }
    }
}
