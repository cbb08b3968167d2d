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
    /// <param name="cancellationToken">Ends the request.</param>
    public async ValueTask<string?> CertificateAsync(string route, CancellationToken cancellationToken)
    {
        var call = new VaultCall("GET", $"{path}/{route}", space);
        var response = await vault.SendAsync(call, cancellationToken);
        return response.Status switch
        {
            NotFound => null,
            // Some releases answer so while there is no default issuer.
            BadRequest
                when Encoding.UTF8.GetString(response.Body).Contains("no default issuer", StringComparison.Ordinal) =>
                "",
            _ => Encoding.UTF8.GetString(VaultApi.SuccessOf(call, response).Body).Trim(),
        };
    }

    /// <summary>Creates the mount, for certificates that live so long.</summary>
    public async ValueTask CreateAsync(string kind, GoDuration lifetime, CancellationToken cancellationToken)
    {
        var leases = VaultApi.ObjectOf(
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

    /// <summary>A policy need not allow it, if an operator manages the mount.</summary>
    public async ValueTask TryTuneAsync(GoDuration lifetime, CancellationToken cancellationToken) =>
        await vault.SendAsync(
            new("POST", $"sys/mounts/{path}/tune", space, [("max_lease_ttl", lifetime.ToString())]),
            cancellationToken
        );

    public async ValueTask RemoveAsync(CancellationToken cancellationToken) =>
        await vault.DataAsync(new("DELETE", $"sys/mounts/{path}", space), cancellationToken);

    /// <summary>Writes to a route of the mount, and gives the answer's <c>data</c>.</summary>
    public ValueTask<ForeignJson> WriteAsync(
        string route,
        (string, object?)[] body,
        CancellationToken cancellationToken
    ) => vault.DataAsync(new("PUT", $"{path}/{route}", space, body), cancellationToken);

    /// <summary>
    /// Sends a request that a policy need not allow, or an older Vault does not know. Gives the answer's <c>data</c>,
    /// if any.
    /// </summary>
    public async ValueTask<ForeignJson> TryAsync(
        string method,
        string route,
        (string, object?)[]? body,
        CancellationToken cancellationToken
    ) => VaultApi.JsonOf(await vault.SendAsync(new(method, $"{path}/{route}", space, body), cancellationToken))["data"];
}
