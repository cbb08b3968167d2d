using Azure.Core;
using Azure.Core.Pipeline;
using Azure.Identity;
using Praetor.Files;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Gets access tokens from Microsoft Entra ID. It uses the first of these: the entry's client secret, the client secret
/// or the workload identity in Azure's standard variables, and a managed identity of the host.
/// </summary>
/// <param name="network">Sends the requests.</param>
/// <param name="environment">Returns an environment variable, or null.</param>
internal sealed class AzureTokens(HttpMessageInvoker network, Func<string, string?> environment)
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
        catch (Exception rejection)
            when (rejection is AuthenticationFailedException or ArgumentException or UnauthorizedAccessException)
        {
            throw new AutoJoinException($"discover-azure: {CloudApi.Beginning(rejection.Message)}", rejection);
        }
    }

    private TokenCredential CreateCredential(JoinQuery query, HttpPipelineTransport transport)
    {
        var application = Over(transport, new ClientSecretCredentialOptions { DisableInstanceDiscovery = true });
        if (query.Value("secret_access_key") is { Length: > 0 } secret)
        {
            return new ClientSecretCredential(
                query.Required("tenant_id"),
                query.Required("client_id"),
                secret,
                application
            );
        }

        if (Variable("AZURE_CLIENT_SECRET") is { } standardSecret)
        {
            return new ClientSecretCredential(Tenant(), Client(), standardSecret, application);
        }

        if (Variable("AZURE_FEDERATED_TOKEN_FILE") is { } file)
        {
            var assertion = HostFile.ReadAllText(file).Trim();
            var options = Over(transport, new ClientAssertionCredentialOptions { DisableInstanceDiscovery = true });
            return new ClientAssertionCredential(Tenant(), Client(), () => assertion, options);
        }

        var identity = Variable("AZURE_CLIENT_ID") is { } id
            ? ManagedIdentityId.FromUserAssignedClientId(id)
            : ManagedIdentityId.SystemAssigned;
        return new ManagedIdentityCredential(Over(transport, new ManagedIdentityCredentialOptions(identity)));

        string Tenant() => Variable("AZURE_TENANT_ID") ?? query.Required("tenant_id");
        string Client() => Variable("AZURE_CLIENT_ID") ?? query.Required("client_id");
    }

    private string? Variable(string name) => environment(name) is { Length: > 0 } value ? value : null;

    // No retries: the join is repeated as a whole.
    private T Over<T>(HttpPipelineTransport transport, T options)
        where T : TokenCredentialOptions
    {
        if (Variable("AZURE_AUTHORITY_HOST") is { } authority)
        {
            options.AuthorityHost = CloudApi.ParseUrl(authority);
        }

        options.Transport = transport;
        options.Retry.MaxRetries = 0;
        options.Retry.NetworkTimeout = CloudApi.ResponseTimeMax;
        return options;
    }
}
