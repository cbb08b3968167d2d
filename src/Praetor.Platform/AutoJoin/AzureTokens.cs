using Azure.Core;
using Azure.Core.Pipeline;
using Azure.Identity;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Gets access tokens from Microsoft Entra ID. It uses the entry's client secret, or else the host's managed identity.
/// </summary>
/// <param name="network">Sends the requests.</param>
internal sealed class AzureTokens(HttpMessageInvoker network)
{
    /// <summary>A token for the API at an address.</summary>
    /// <exception cref="AutoJoinException">
    /// A parameter is missing or malformed, or the request fails or is denied.
    /// </exception>
    public async Task<string> GetAsync(JoinQuery query, string api, CancellationToken cancellationToken)
    {
        using var responses = new BoundedResponses(network, CloudApi.ResponseBytesMax);
        using var transport = new HttpClientTransport(responses);
        try
        {
            var scopes = new TokenRequestContext([api + "/.default"]);
            return (await CreateCredential(query, transport).GetTokenAsync(scopes, cancellationToken)).Token;
        }
        catch (Exception rejection) when (rejection is AuthenticationFailedException or ArgumentException)
        {
            throw new AutoJoinException($"discover-azure: {CloudApi.Beginning(rejection.Message)}", rejection);
        }
    }

    private static TokenCredential CreateCredential(JoinQuery query, HttpPipelineTransport transport) =>
        query.Value("secret_access_key") is { Length: > 0 } secret
            ? new ClientSecretCredential(
                query.Required("tenant_id"),
                query.Required("client_id"),
                secret,
                Over(transport, new ClientSecretCredentialOptions { DisableInstanceDiscovery = true })
            )
            : new ManagedIdentityCredential(Over(transport, new ManagedIdentityCredentialOptions()));

    // No retries: the join is repeated as a whole.
    private static T Over<T>(HttpPipelineTransport transport, T options)
        where T : TokenCredentialOptions
    {
        options.Transport = transport;
        options.Retry.MaxRetries = 0;
        options.Retry.NetworkTimeout = CloudApi.ResponseTimeMax;
        return options;
    }
}
