using Praetor.Foundation.Signing;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.CA;

/// <summary>
/// Computes the list of root certificates that replaces the stored list. A record that stays in the list keeps the
/// fields that only Consul knows.
/// </summary>
public static class RootList
{
    /// <summary>Creates the record of a root certificate that signs leaf certificates directly.</summary>
    public static CARoot CreateRecord(string pem, CertificateDetails details, CAConfiguration configuration) =>
        new()
        {
            ID = details.Fingerprint,
            Name =
                configuration.Provider == ProviderSettings.Vault ? "Vault CA Primary Cert" : "Consul CA Primary Cert",
            SerialNumber = details.Terms.Serial,
            SigningKeyID = details.KeyId,
            ExternalTrustDomain = configuration.ClusterID,
            NotBefore = GoTime.From(details.Terms.NotBefore),
            NotAfter = GoTime.From(details.Terms.NotAfter),
            RootCert = pem.TrimEnd() + "\n",
            PrivateKeyType = details.Key.Type,
            PrivateKeyBits = details.Key.Bits,
        };

    /// <summary>
    /// Makes a root certificate the active one. The previous root certificate stays in the list, so that its leaf
    /// certificates remain valid.
    /// </summary>
    public static IReadOnlyList<StoredRecord<CARoot>> WithActive(
        IReadOnlyList<StoredRecord<CARoot>> roots,
        CARoot active,
        DateTimeOffset now
    ) =>
        [
            .. roots
                .Where(root => root.Value.ID != active.ID)
                .Select(root =>
                    root.Value.Active
                        ? root.With(root.Value with { Active = false, RotatedOutAt = GoTime.From(now) })
                        : root
                ),
            new(active with { Active = true, RotatedOutAt = GoTime.Zero, CreateIndex = 0, ModifyIndex = 0 }),
        ];

    /// <summary>
    /// Removes the root certificates that were replaced more than two leaf certificate lifetimes ago.
    /// </summary>
    public static IReadOnlyList<StoredRecord<CARoot>> Pruned(
        IReadOnlyList<StoredRecord<CARoot>> roots,
        TimeSpan leafLifetime,
        DateTimeOffset now
    ) =>
        [
            .. roots.Where(root =>
                root.Value.Active
                || root.Value.RotatedOutAt.IsZero
                || now - root.Value.RotatedOutAt.ToDateTimeOffset() <= 2 * leafLifetime
            ),
        ];
}
