using System.Net;
using System.Text;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Reads from the instance metadata service (IMDS) of EC2, with the settings in
/// https://docs.aws.amazon.com/sdkref/latest/guide/feature-imds-credentials.html. The SDK for .NET supports only IMDSv2,
/// which a container cannot reach if the instance's hop limit is 1. Every failure is an <see cref="AutoJoinException"/>.
/// </summary>
/// <param name="network">Sends the requests.</param>
/// <param name="environment">Returns an environment variable, or null.</param>
internal sealed class AwsMetadata(HttpMessageInvoker network, Func<string, string?> environment)
{
    // Beyond the hop limit, the response with the token is dropped without an error.
    private readonly CloudApi _probe = new(network) { Timeout = TimeSpan.FromSeconds(2) };

    // The service is on the same host. The timeouts together stay below that of the search for credentials.
    private readonly CloudApi _api = new(network) { Timeout = TimeSpan.FromSeconds(8) };

    public async Task<AwsCredentials> ReadRoleAsync(CancellationToken cancellationToken)
    {
        const string Roles = "meta-data/iam/security-credentials/";
        var (token, names) = await ReadFirstAsync(Roles, cancellationToken);
        using var request = BuildRequest(Roles + Uri.EscapeDataString(names.Split('\n')[0].Trim()), token);
        var role = await _api.JsonAsync(request, cancellationToken);
        return role.TextAt("AccessKeyId").Length > 0 && role.TextAt("SecretAccessKey").Length > 0
            ? new(role.TextAt("AccessKeyId"), role.TextAt("SecretAccessKey"), role.TextAt("Token"))
            : throw new AutoJoinException("the instance has no usable IAM role");
    }

    /// <summary>The region of the ECS task in which this process runs, or else that of the instance.</summary>
    public async Task<string> ReadRegionAsync(CancellationToken cancellationToken)
    {
        if (environment("ECS_CONTAINER_METADATA_URI_V4") is not { Length: > 0 } container)
        {
            return (await ReadFirstAsync("meta-data/placement/region", cancellationToken)).Text;
        }

        using var request = new HttpRequestMessage(HttpMethod.Get, CloudApi.ParseUrl($"{container}/task"));
        return
            (await _api.JsonAsync(request, cancellationToken)).TextAt("TaskARN").Split(':') is [_, _, _, var region, ..]
            ? region
            : throw new AutoJoinException("the metadata of the ECS task has no region. Set region= or AWS_REGION");
    }

    /// <summary>Reads a path with IMDSv2 if possible. The returned token is null if IMDSv1 was used.</summary>
    private async Task<(string? Token, string Text)> ReadFirstAsync(string path, CancellationToken cancellationToken)
    {
        if (IsTrue(environment("AWS_EC2_METADATA_DISABLED")))
        {
            throw new AutoJoinException("AWS_EC2_METADATA_DISABLED turns off the instance metadata service");
        }

        var allowsVersion1 = !IsTrue(FindSetting("ec2_metadata_v1_disabled"));
        var token = await TryReadTokenAsync(allowsVersion1 ? _probe : _api, cancellationToken);
        if (token is null && allowsVersion1)
        {
            try
            {
                return (null, await ReadAsync(path, token: null, cancellationToken));
            }
            catch (AutoJoinException rejection) when (rejection.Status == HttpStatusCode.Unauthorized)
            {
                // The instance requires IMDSv2, and the first request for a token may only have been slow.
                token = await TryReadTokenAsync(_api, cancellationToken);
            }
        }

        return token is not null
            ? (token, await ReadAsync(path, token, cancellationToken))
            : throw new AutoJoinException(
                "the instance metadata service sent no IMDSv2 token, and IMDSv1 is disabled. If Praetor runs in a "
                    + "container, raise the instance's hop limit (HttpPutResponseHopLimit) to 2"
            );
    }

    private async Task<string?> TryReadTokenAsync(CloudApi api, CancellationToken cancellationToken)
    {
        using var request = BuildRequest("api/token", token: null);
        request.Method = HttpMethod.Put;
        request.Headers.Add("X-aws-ec2-metadata-token-ttl-seconds", "60");
        try
        {
            return Encoding.ASCII.GetString(await api.SendAsync(request, cancellationToken)).Trim();
        }
        catch (AutoJoinException)
        {
            // The caller continues with IMDSv1, which reports a service that is missing altogether.
            return null;
        }
    }

    private async Task<string> ReadAsync(string path, string? token, CancellationToken cancellationToken)
    {
        using var request = BuildRequest(path, token);
        return Encoding.UTF8.GetString(await _api.SendAsync(request, cancellationToken)).Trim();
    }

    private HttpRequestMessage BuildRequest(string path, string? token)
    {
        var usesIPv6 = string.Equals(
            FindSetting("ec2_metadata_service_endpoint_mode"),
            "IPv6",
            StringComparison.OrdinalIgnoreCase
        );
        var service =
            FindSetting("ec2_metadata_service_endpoint")
            ?? (usesIPv6 ? "http://[fd00:ec2::254]" : "http://169.254.169.254");
        var request = new HttpRequestMessage(
            HttpMethod.Get,
            CloudApi.ParseUrl($"{service.TrimEnd('/')}/latest/{path}")
        );
        if (token is not null)
        {
            request.Headers.Add("X-aws-ec2-metadata-token", token);
        }

        return request;
    }

    private string? FindSetting(string key) =>
        AwsProfiles.FindSetting(environment, $"AWS_{key.ToUpperInvariant()}", key);

    private static bool IsTrue(string? text) => string.Equals(text, "true", StringComparison.OrdinalIgnoreCase);
}
