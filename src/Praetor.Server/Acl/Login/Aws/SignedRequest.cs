using System.Text;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Aws;

namespace Praetor.Server.Acl.Login.Aws;

/// <summary>
/// A request to AWS that a caller has signed, read from a bearer token (<see cref="AwsLoginFormat"/>). Nothing in it is
/// trusted.
/// </summary>
internal sealed class SignedRequest
{
    // The AWS SDKs send about a dozen headers.
    private const int HeadersMax = 64;

    public required string Method { get; init; }

    public required string Url { get; init; }

    /// <summary>Names are unique regardless of case, so AWS and this server cannot read different values.</summary>
    public required SortedList<string, string> Headers { get; init; }

    public required string Body { get; init; }

    /// <exception cref="AuthMethodException">The token is malformed.</exception>
    public static SignedRequest Parse(string text)
    {
        try
        {
            var token = ForeignJson.Read(Encoding.UTF8.GetBytes(text));
            string Decoded(string name) => Encoding.UTF8.GetString(Convert.FromBase64String(token[name].Text));
            return new SignedRequest
            {
                Method = token[AwsLoginFormat.Method].Text,
                Url = Decoded(AwsLoginFormat.Url),
                Headers = ParseHeaders(Decoded(AwsLoginFormat.Headers)),
                Body = Decoded(AwsLoginFormat.Body),
            };
        }
        catch (Exception malformed) when (malformed is FormatException or AuthMethodException)
        {
            throw new AuthMethodException($"invalid token: {malformed.Message}");
        }
    }

    /// <summary>Extracts the IAM request that is embedded in this request's headers.</summary>
    /// <exception cref="AuthMethodException">The IAM request is missing or malformed.</exception>
    public SignedRequest EntityRequest() =>
        new()
        {
            Method = Header(AwsLoginFormat.EntityMethodHeader),
            Url = Header(AwsLoginFormat.EntityUrlHeader),
            Headers = ParseHeaders(Header(AwsLoginFormat.EntityHeadersHeader)),
            Body = Header(AwsLoginFormat.EntityBodyHeader),
        };

    /// <exception cref="AuthMethodException">The header is missing.</exception>
    public string Header(string name) =>
        Headers.TryGetValue(name, out var value) ? value : throw new AuthMethodException($"missing header \"{name}\"");

    /// <summary>
    /// Whether the signature covers a header. False also if the list of signed headers can be read in two ways.
    /// </summary>
    public bool Signs(string name) =>
        Header("Authorization").Split([' ', ','], StringSplitOptions.RemoveEmptyEntries)
            is ["AWS4-HMAC-SHA256", var credential, var list, var signature]
        && credential.Split('=') is ["Credential", _]
        && signature.Split('=') is ["Signature", _]
        && list.Split('=') is ["SignedHeaders", var names]
        && names.Split(';').Contains(name.ToLowerInvariant(), StringComparer.Ordinal);

    private static SortedList<string, string> ParseHeaders(string json)
    {
        var members = ForeignJson.Read(Encoding.UTF8.GetBytes(json)).Members;
        AuthMethodException.ThrowIf(members.Count > HeadersMax, "too many headers");
        var headers = new SortedList<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (name, values) in members)
        {
            AuthMethodException.ThrowIf(
                new ForeignJson(values).Items is not [{ Value: string value }]
                    || (name + value).AsSpan().ContainsAnyExceptInRange(' ', '~')
                    || !headers.TryAdd(name, value),
                "each header must have one value of printable ASCII characters"
            );
        }

        return headers;
    }
}
