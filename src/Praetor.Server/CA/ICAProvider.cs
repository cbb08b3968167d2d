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
    /// <summary>Its name in the configuration, which is also part of the names in its certificates.</summary>
    string Name { get; }

    /// <summary>
    /// Whether it has the keys of the certificates that the active root publishes for this datacenter.
    /// </summary>
    ValueTask<bool> IsInUseAsync(CAState state, CancellationToken cancellationToken);

    /// <summary>
    /// Its root in PEM, which it makes if it has none. Under an outside root, the certificates above its own follow.
    /// </summary>
    ValueTask<string> RootAsync(CAState state, CancellationToken cancellationToken);

    /// <summary>A certificate with the name and key of another root, issued by its own.</summary>
    ValueTask<string> CrossSignAsync(string root, CancellationToken cancellationToken);

    /// <summary>
    /// Makes the key of an intermediate. The key that signs leaves stays in use until that is installed.
    /// </summary>
    ValueTask<PendingIntermediate> NewIntermediateAsync(
        CAState state,
        SubjectNames names,
        CancellationToken cancellationToken
    );

    /// <summary>An authority for leaves under its root, in PEM.</summary>
    ValueTask<string> SignIntermediateAsync(CheckedRequest request, CancellationToken cancellationToken);

    /// <summary>A leaf, with its serial number and its validity. The certificates above it are not included.</summary>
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
/// Takes the certificate and the root above it. Leaves are signed with that key from then on.
/// </param>
internal sealed record PendingIntermediate(string Request, Func<string, CARoot, ValueTask> InstallAsync);
