using Amazon;
using Amazon.Runtime;
using Amazon.SecurityToken;
using Praetor.Files;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Gets the temporary keys of a role from STS, with the SDK's client over our connections. Failures are the SDK's
/// exceptions.
/// </summary>
/// <param name="network">Sends the requests, and decides which certificates are trusted.</param>
/// <param name="region">The region whose STS is asked.</param>
/// <param name="endpoint">The URL of STS; null for that of the region.</param>
internal sealed class AwsTokenService(HttpMessageInvoker network, string region, Uri? endpoint = null)
{
    // A response has only a few kilobytes.
    private const int ResponseBytesMax = 1 << 20;

    public HttpMessageInvoker Network => network;

    public async Task<AWSCredentials> AssumeAsync(
        AssumeRoleWithWebIdentityCredentials identity,
        CancellationToken cancellationToken
    )
    {
        using var sts = CreateClient(new AnonymousAWSCredentials());
        var response = await sts.AssumeRoleWithWebIdentityAsync(
            new()
            {
                RoleArn = identity.RoleArn,
                RoleSessionName = identity.RoleSessionName,
                WebIdentityToken = await HostFile.ReadAllTextAsync(identity.WebIdentityTokenFile, cancellationToken),
            },
            cancellationToken
        );
        return response.Credentials ?? throw new AutoJoinException("the STS response contains no credentials");
    }

    /// <param name="caller">Signs the request.</param>
    public async Task<AWSCredentials> AssumeAsync(
        AssumeRoleAWSCredentials role,
        AWSCredentials caller,
        CancellationToken cancellationToken
    )
    {
        using var sts = CreateClient(caller);
        var response = await sts.AssumeRoleAsync(
                new()
                {
                    RoleArn = role.RoleArn,
                    RoleSessionName = role.RoleSessionName,
                    ExternalId = role.Options.ExternalId,
                },
                cancellationToken
            )
            .WaitAsync(cancellationToken);
        return response.Credentials ?? throw new AutoJoinException("the STS response contains no credentials");
    }

    private AmazonSecurityTokenServiceClient CreateClient(AWSCredentials caller)
    {
        var config = new AmazonSecurityTokenServiceConfig
        {
            RegionEndpoint = RegionEndpoint.GetBySystemName(region),
            AuthenticationRegion = region,
            HttpClientFactory = new AwsConnections(network, ResponseBytesMax),
            // retry_join repeats the whole search, and login reports the failure.
            MaxErrorRetry = 0,
        };
        if (endpoint is not null)
        {
            config.ServiceURL = endpoint.AbsoluteUri;
        }

        return new AmazonSecurityTokenServiceClient(caller, config);
    }
}
