using System.Text;
using System.Text.Json;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Aws;
using Praetor.Foundation.Network;
using Praetor.Platform.AutoJoin;
using Praetor.Platform.Network;

namespace Praetor.Platform.Login;

/// <summary>
/// Makes the bearer token for an auth method of the type <c>aws-iam</c>, in the form of <see cref="AwsLoginFormat"/>.
/// </summary>
public static class AwsBearerToken
{
    private const string CallerQuery = "Action=GetCallerIdentity&Version=2011-06-15";

    // Requests for the global endpoints are signed for this region.
    private const string GlobalRegion = "us-east-1";

    /// <exception cref="IOException">There are no credentials, or STS returns no role or user for them.</exception>
    public static async Task<string> CreateAsync(AwsLoginOptions options, CancellationToken cancellationToken)
    {
        var credentials = await CredentialsAsync(options, cancellationToken);
        var (endpoint, region) = ChooseStsEndpoint(options);
        var sts = new AwsSignature(credentials, region, "sts");
        List<(string Name, string Value)> headers =
            options.ServerId.Length > 0 ? [(options.ServerIdHeader, options.ServerId)] : [];
        if (options.IncludesEntity)
        {
            var caller = await CallerAsync(
                sts.Post(endpoint, CallerQuery, [], DateTimeOffset.UtcNow),
                cancellationToken
            );
            var query =
                $"Action=Get{caller.Kind}&{caller.Kind}Name={Uri.EscapeDataString(caller.Name)}&Version=2010-05-08";
            var (iam, iamRegion) = ChooseIamEndpoint(region);
            var entity = new AwsSignature(credentials, iamRegion, "iam").Post(
                new Uri(iam),
                query,
                headers,
                DateTimeOffset.UtcNow
            );
            headers.Add((AwsLoginFormat.EntityMethodHeader, "POST"));
            headers.Add((AwsLoginFormat.EntityUrlHeader, entity.Url.AbsoluteUri));
            headers.Add((AwsLoginFormat.EntityHeadersHeader, HeadersJson(entity)));
            headers.Add((AwsLoginFormat.EntityBodyHeader, query));
        }

        var request = sts.Post(endpoint, CallerQuery, headers, DateTimeOffset.UtcNow);
        return WriteJsonObject(json =>
        {
            json.WriteString(AwsLoginFormat.Method, "POST");
            json.WriteBase64String(AwsLoginFormat.Url, Encoding.UTF8.GetBytes(endpoint.AbsoluteUri));
            json.WriteBase64String(AwsLoginFormat.Headers, Encoding.UTF8.GetBytes(HeadersJson(request)));
            json.WriteBase64String(AwsLoginFormat.Body, Encoding.UTF8.GetBytes(CallerQuery));
        });
    }

    private static async Task<AwsCredentials> CredentialsAsync(
        AwsLoginOptions options,
        CancellationToken cancellationToken
    )
    {
        if (options.AccessKeyId.Length > 0)
        {
            return new AwsCredentials(options.AccessKeyId, options.SecretAccessKey, options.SessionToken);
        }

        using var network = new HttpMessageInvoker(new OutgoingHttp(TlsClient.Default));
        var endpoint = options.StsEndpoint.Length > 0 ? ChooseStsEndpoint(options).Endpoint : null;
        var tokens = new AwsTokenService(network, ChooseRegion(options), endpoint);
        return await new AwsCredentialSource(tokens, Environment.GetEnvironmentVariable).FindAsync(cancellationToken);
    }

    /// <summary>Defaults to the global endpoint, which servers also use unless the auth method names another.</summary>
    private static (Uri Endpoint, string Region) ChooseStsEndpoint(AwsLoginOptions options)
    {
        if (options.StsEndpoint.Length == 0)
        {
            return (new Uri(AwsLoginFormat.StsEndpoint), GlobalRegion);
        }

        return
            Uri.TryCreate(options.StsEndpoint, UriKind.Absolute, out var endpoint)
            && endpoint.Scheme is "http" or "https"
            ? (endpoint, ChooseRegion(options))
            : throw new IOException($"the STS endpoint is not an HTTP URL: {options.StsEndpoint}");
    }

    private static string ChooseRegion(AwsLoginOptions options) =>
        options.Region.Length > 0 ? options.Region
        : Environment.GetEnvironmentVariable("AWS_REGION") is { Length: > 0 } set ? set
        : GlobalRegion;

    /// <summary>IAM has one endpoint in each partition of AWS.</summary>
    private static (string Endpoint, string Region) ChooseIamEndpoint(string region) =>
        region.Split('-') switch
        {
            ["cn", ..] => ("https://iam.cn-north-1.amazonaws.com.cn", "cn-north-1"),
            ["us", "gov", ..] => ("https://iam.us-gov.amazonaws.com", "us-gov-west-1"),
            _ => (AwsLoginFormat.IamEndpoint, GlobalRegion),
        };

    private static async Task<AwsPrincipal> CallerAsync(WebCall request, CancellationToken cancellationToken)
    {
        var response = await new SocketWebClient(TimeProvider.System).SendAsync(request, cancellationToken);
        return AwsPrincipal.Parse(AwsResponse.Read(response.Body)?.FindResult("GetCallerIdentity")?.Text("Arn") ?? "")
            ?? throw new IOException($"STS returned no role or user for the credentials (status {response.Status})");
    }

    private static string HeadersJson(WebCall request) =>
        WriteJsonObject(json =>
        {
            foreach (var (name, value) in request.Headers)
            {
                json.WriteStartArray(GoHeaderName(name));
                json.WriteStringValue(value);
                json.WriteEndArray();
            }
        });

    /// <summary>
    /// Converts a header name to Go's canonical form, because a Consul server would not find it otherwise.
    /// </summary>
    private static string GoHeaderName(string name) =>
        string.Join(
            '-',
            name.Split('-').Select(static word => char.ToUpperInvariant(word[0]) + word[1..].ToLowerInvariant())
        );

    private static string WriteJsonObject(Action<Utf8JsonWriter> writeMembers)
    {
        using var bytes = new MemoryStream();
        using var json = new Utf8JsonWriter(bytes);
        json.WriteStartObject();
        writeMembers(json);
        json.WriteEndObject();
        json.Flush();
        return Encoding.UTF8.GetString(bytes.ToArray());
    }
}
