using Praetor.Acl.Jwt;
using Praetor.Foundation.Aws;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Aws;

/// <summary>
/// Forwards a client's signed request to STS or IAM. The auth method determines the URL, and the server determines the
/// action. A client that could choose either could forge the response (Vault's CVE-2020-16250).
/// </summary>
/// <param name="name">The first label of the service's host names.</param>
/// <param name="endpoint">Where every request is sent.</param>
internal sealed class AwsService(string name, Uri endpoint, AwsIamConfig config, LoginSeams seams)
{
    // Caps MaxRetries. The delays of five retries add up to six seconds.
    private const int RetriesMax = 5;
    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(4));

    private static readonly string[] ForwardedHeaders =
    [
        "Authorization",
        "Content-Type",
        "Amz-Sdk-Invocation-Id",
        "Amz-Sdk-Request",
        "X-Amz-Content-Sha256",
        "X-Amz-Date",
        "X-Amz-Security-Token",
        "X-Amz-User-Agent",
        AwsLoginFormat.ServerIdHeader,
        AwsLoginFormat.EntityMethodHeader,
        AwsLoginFormat.EntityUrlHeader,
        AwsLoginFormat.EntityHeadersHeader,
        AwsLoginFormat.EntityBodyHeader,
    ];

    // These headers frame and route the request, so not even AllowedSTSHeaderValues lets a caller set them.
    private static readonly string[] OwnHeaders = ["Host", "Content-Length", "Transfer-Encoding", "Connection"];

    private readonly ProviderClient _client = new(seams, "");

    /// <summary>Forwards a request if it is for this action, and returns the element with the result.</summary>
    /// <exception cref="AuthMethodException">The request is for another action, or AWS rejects it.</exception>
    public async Task<AwsResponse> ForwardAsync(
        SignedRequest request,
        string action,
        CancellationToken cancellationToken
    )
    {
        CheckAction(request, action);
        var call = new WebCall(endpoint)
        {
            Headers = [("Host", ReadHost(request)), .. SelectHeaders(request)],
            Body = request.Body,
        };
        var response = await SendAsync(call, cancellationToken);
        var document = AwsResponse.Read(response.Body);
        if (!response.IsSuccess)
        {
            var code = document?.Child("ErrorResponse")?.Child("Error")?.Text("Code");
            throw new AuthMethodException($"received error code {response.Status} from {name}: {code}")
            {
                IsTemporary = response.IsTemporaryFailure,
            };
        }

        return document?.FindResult(action) ?? throw new AuthMethodException($"body of {action} is invalid");
    }

    private static void CheckAction(SignedRequest request, string action)
    {
        AuthMethodException.ThrowIf(
            request.Method != "POST"
                || request.Header("Content-Type").ToLowerInvariant().Split(';', StringSplitOptions.TrimEntries)
                    is not ["application/x-www-form-urlencoded", .. [] or ["charset=utf-8"]],
            "the signed request must be a POST of a form"
        );
        var others = request.Body.Split('&').ToList();
        AuthMethodException.ThrowIf(
            !others.Remove($"Action={action}")
                || !others.TrueForAll(static pair => pair.Split('=') is ["Version" or "RoleName" or "UserName", _]),
            $"the signed request must be for the action {action}, without other parameters"
        );
    }

    /// <summary>
    /// Returns the host that the client has signed. If the endpoint is private or a proxy, the client may also sign the
    /// public host name of the AWS service.
    /// </summary>
    private string ReadHost(SignedRequest request)
    {
        var url = ProviderClient.ParseUrl(request.Url, "the URL of the signed request");
        AuthMethodException.ThrowIf(url.Query.Length > 0, "the URL of the signed request must have no query");
        return url.Authority == endpoint.Authority || (IsPublicName(url.Authority) && !IsPublicName(endpoint.Authority))
            ? url.Authority
            : throw new AuthMethodException(
                $"the request is signed for a host other than the auth method's {name} endpoint, {endpoint.Authority}"
            );
    }

    private bool IsPublicName(string host) =>
        host.Split('.') switch
        {
            [var service, "amazonaws", "com"] => service == name,
            [var service, var region, "amazonaws", "com", .. [] or ["cn"]] => service == name && IsRegion(region),
            _ => false,
        };

    // The label must look like a region, because sts.s3-us-west-2.amazonaws.com is the name of a bucket.
    private static bool IsRegion(string label) => label is [>= 'a' and <= 'z', >= 'a' and <= 'z', '-', ..];

    private IEnumerable<(string Name, string Value)> SelectHeaders(SignedRequest request)
    {
        var comparer = StringComparer.OrdinalIgnoreCase;
        var allowed = ForwardedHeaders
            .Concat(config.AllowedStsHeaderValues ?? [])
            .Except(OwnHeaders, comparer)
            .ToHashSet(comparer);
        foreach (var (header, value) in request.Headers)
        {
            if (allowed.Contains(header))
            {
                yield return (header, value);
            }
            else if (header.StartsWith("X-Amz-", StringComparison.OrdinalIgnoreCase))
            {
                throw new AuthMethodException($"invalid request header: {header}");
            }
        }
    }

    private async Task<WebReply> SendAsync(WebCall call, CancellationToken cancellationToken)
    {
        for (var retry = 0; retry < Math.Min(config.MaxRetries, RetriesMax); retry++)
        {
            try
            {
                if (await _client.SendAsync(call, cancellationToken) is { Status: < 500 and not 429 } response)
                {
                    return response;
                }
            }
            catch (AuthMethodException)
            {
                // Retry. If the failure persists, the last attempt reports it.
            }

            await Task.Delay(Retries.After(retry + 1), seams.Time, cancellationToken);
        }

        return await _client.SendAsync(call, cancellationToken);
    }
}
