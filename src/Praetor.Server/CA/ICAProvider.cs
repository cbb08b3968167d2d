using Praetor.Foundation.Signing;
using Praetor.Model.Mesh;

namespace Praetor.Server.CA;

/// <summary>
/// Holds the keys of the certificate authority and signs with them: <see cref="BuiltInProvider"/> or
/// <see cref="Vault.VaultProvider"/>. Its callers have checked rights and names, and write roots and configuration. It
/// belongs to one configuration, stored or wanted.
/// </summary>
/// <remarks>
/// Every method throws <see cref="CAException"/>. The two that sign requests are called from any thread; the others
/// only during a turn of <see cref="CAChanges"/>.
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

/// <summary>What a new certificate is to say.</summary>
/// <param name="Pem">The request as it came. Only its key may be used.</param>
/// <param name="Key">The public key in it.</param>
/// <param name="Names">The only names that the certificate may have.</param>
internal sealed record CheckedRequest(string Pem, SubjectKey Key, SubjectNames Names);

/// <summary>A new key that waits for its certificate.</summary>
/// <param name="Request">Its signing request, in PEM.</param>
/// <param name="InstallAsync">
/// Takes the certificate and the root above it. Leaves are signed with that key from then on.
/// </param>
internal sealed record PendingIntermediate(string Request, Func<string, CARoot, ValueTask> InstallAsync);
