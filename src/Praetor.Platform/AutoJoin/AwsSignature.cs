using Amazon.Runtime.Internal.Auth;
using Praetor.Foundation.Network;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Signs requests by AWS Signature Version 4, with the steps of the SDK's signer. Its shorter <c>AWSSigV4Signer</c>
/// always adds the header <c>X-Amz-Content-SHA256</c>, which only S3 needs and which would become part of the bearer
/// tokens of <c>login</c>.
/// </summary>
/// <param name="credentials">The key.</param>
/// <param name="region">The region of the service.</param>
/// <param name="service">The service, as in its host name.</param>
internal sealed class AwsSignature(AwsCredentials credentials, string region, string service) : AWS4Signer
{
    /// <summary>Makes a signed request with a form as its body. The signature covers the given headers too.</summary>
    public WebCall Post(Uri url, string form, IEnumerable<(string Name, string Value)> headers, DateTimeOffset now)
    {
        var unsigned = new WebCall(url)
        {
            Body = form,
            Headers = [("content-type", "application/x-www-form-urlencoded; charset=utf-8"), .. headers],
        };
        return new WebCall(url) { Body = form, Headers = BuildHeaders(unsigned, now) };
    }

    /// <summary>The headers of the request, and those that sign it. Its query must be in the canonical form.</summary>
    public List<(string Name, string Value)> BuildHeaders(WebCall request, DateTimeOffset now)
    {
        var given = request.Headers.ToDictionary();
        if (credentials.SessionToken.Length > 0)
        {
            given["x-amz-security-token"] = credentials.SessionToken;
        }

        var time = InitializeHeaders(given, request.Url, now.UtcDateTime);
        var headers = SortAndPruneHeaders(given);
        var canonical = CanonicalizeRequest(
            request.Url,
            resourcePath: null,
            request.Body is null ? "GET" : "POST",
            headers,
            request.Url.Query.TrimStart('?'),
            Convert.ToHexStringLower(ComputeHash(request.Body ?? ""))
        );
        var names = CanonicalizeHeaderNames(headers);
        var signature = ComputeSignature(
            credentials.KeyId,
            credentials.Secret,
            region,
            time,
            service,
            names,
            canonical
        );
        return
        [
            .. headers.Select(static it => (it.Key, it.Value)),
            ("Authorization", signature.ForAuthorizationHeader),
        ];
    }
}
