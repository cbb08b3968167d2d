using Praetor.Foundation.Signing;
using Praetor.Model.Mesh;

namespace Praetor.Server.CA;

/// <summary>
/// Holds the CA's private keys and signs with them. The implementations are <see cref="BuiltInProvider"/> and
/// <see cref="Vault.VaultProvider"/>. The callers check permissions and names, and write the root certificates and the
/// configuration. A provider belongs to one configuration, which is either stored or requested.
/// </summary>
/// <remarks>
/// Every method can throw <see cref="CAException"/>. The two methods that sign requests may be called from any thread.
/// The other methods are called only within a change of <see cref="CAChanges"/>.
/// </remarks>
internal interface ICAProvider
{
    /// <summary>
    /// The provider's name in the configuration. It also appears in the names in the provider's certificates.
    /// </summary>
    string Name { get; }

    /// <summary>
    /// Whether the provider has the keys of the certificates that the active root publishes for this datacenter.
    /// </summary>
    ValueTask<bool> IsInUseAsync(CAState state, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the provider's root certificate in PEM, and creates it if necessary. If an external CA issued the
    /// certificate, the rest of the chain follows.
    /// </summary>
    ValueTask<string> RootAsync(CAState state, CancellationToken cancellationToken);

    /// <summary>Issues a certificate with the name and key of another root, signed by this provider's root.</summary>
    ValueTask<string> CrossSignAsync(string root, CancellationToken cancellationToken);

    /// <summary>
    /// Creates the key for a new intermediate certificate. The current key keeps signing until the new certificate is
    /// installed.
    /// </summary>
    ValueTask<PendingIntermediate> NewIntermediateAsync(
        CAState state,
        SubjectNames names,
        CancellationToken cancellationToken
    );

    /// <summary>Signs an intermediate certificate with the provider's root, and returns it in PEM.</summary>
    ValueTask<string> SignIntermediateAsync(CheckedRequest request, CancellationToken cancellationToken);

    /// <summary>Signs a leaf certificate. The result has its serial number and validity, but no chain.</summary>
    ValueTask<IssuedCert> SignLeafAsync(CheckedRequest request, CancellationToken cancellationToken);
}

/// <summary>A validated certificate signing request, with the content of the new certificate.</summary>
/// <param name="Pem">The request as it came. Only its key may be used.</param>
/// <param name="Key">The public key in it.</param>
/// <param name="Names">The only names that the certificate may have.</param>
internal sealed record CheckedRequest(string Pem, SubjectKey Key, SubjectNames Names);

/// <summary>A new private key whose intermediate certificate has not been signed yet.</summary>
/// <param name="Request">Its signing request, in PEM.</param>
/// <param name="InstallAsync">
/// Installs the signed certificate with its root. The new key then signs leaf certificates.
/// </param>
internal sealed record PendingIntermediate(string Request, Func<string, CARoot, ValueTask> InstallAsync);
