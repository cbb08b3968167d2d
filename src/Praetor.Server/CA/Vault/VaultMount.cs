using System.Text;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Text;

namespace Praetor.Server.CA.Vault;

/// <summary>
/// A mount of Vault's secrets engine <c>pki</c>: https://developer.hashicorp.com/vault/api-docs/secret/pki.
/// </summary>
/// <remarks>
/// Every method can throw <see cref="CAException"/>. The methods that begin with <c>Try</c> throw only if Vault does
/// not respond.
/// </remarks>
internal sealed class VaultMount(VaultSession vault, string path, string space)
{
    private const int NotFound = 404;
    private const int BadRequest = 400;

    /// <summary>
    /// The certificate that signs, in PEM; empty if there is none yet, and null if there is no such mount.
    /// </summary>
    /// <param name="route"><c>ca/pem</c>, or <c>ca_chain</c> for the certificates above it too.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async ValueTask<string?> CertificateAsync(string route, CancellationToken cancellationToken)
    {
        var call = new VaultCall("GET", $"{path}/{route}", space);
        var response = await vault.SendAsync(call, cancellationToken);
        return response.Status switch
        {
            NotFound => null,
            // Some Vault versions return this while there is no default issuer.
            BadRequest
                when Encoding.UTF8.GetString(response.Body).Contains("no default issuer", StringComparison.Ordinal) =>
                "",
            _ => Encoding.UTF8.GetString(VaultApi.EnsureSuccess(call, response).Body).Trim(),
        };
    }

    /// <summary>Creates the mount with the given default and maximum certificate lifetime.</summary>
    public async ValueTask CreateAsync(string kind, GoDuration lifetime, CancellationToken cancellationToken)
    {
        var leases = VaultApi.BuildObject(
            ("default_lease_ttl", lifetime.ToString()),
            ("max_lease_ttl", lifetime.ToString())
        );
        await vault.DataAsync(
            new(
                "POST",
                $"sys/mounts/{path}",
                space,
                [("config", leases), ("description", $"{kind} CA backend for Consul Connect"), ("type", "pki")]
            ),
            cancellationToken
        );
    }

    /// <summary>
    /// Sets the maximum certificate lifetime. The Vault policy may deny this if an operator manages the mount.
    /// </summary>
    public async ValueTask TryTuneAsync(GoDuration lifetime, CancellationToken cancellationToken) =>
        await vault.SendAsync(
            new("POST", $"sys/mounts/{path}/tune", space, [("max_lease_ttl", lifetime.ToString())]),
            cancellationToken
        );

    public async ValueTask RemoveAsync(CancellationToken cancellationToken) =>
        await vault.DataAsync(new("DELETE", $"sys/mounts/{path}", space), cancellationToken);

    /// <summary>Writes to a route of the mount, and returns the response's <c>data</c>.</summary>
    public ValueTask<ForeignJson> WriteAsync(
        string route,
        (string, object?)[] body,
        CancellationToken cancellationToken
    ) => vault.DataAsync(new("PUT", $"{path}/{route}", space, body), cancellationToken);

    /// <summary>
    /// Sends an optional request, which a policy may deny or an older Vault may not support. Returns the response's
    /// <c>data</c>, if any.
    /// </summary>
    public async ValueTask<ForeignJson> TryAsync(
        string method,
        string route,
        (string, object?)[]? body,
        CancellationToken cancellationToken
    ) =>
        VaultApi.ParseJson(await vault.SendAsync(new(method, $"{path}/{route}", space, body), cancellationToken))[
            "data"
        ];
}
