using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// The public fields of a mesh root certificate. The stored record also has <c>SigningCert</c> and <c>SigningKey</c>.
/// This type omits them, so that no reply can contain them.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record CARoot : IRaftIndexed
{
    /// <summary>The fingerprint of the root certificate.</summary>
    public string ID { get; init; } = "";

    /// <summary>The display name of the root certificate.</summary>
    public string Name { get; init; } = "";

    /// <summary>The serial number of the root certificate.</summary>
    public ulong SerialNumber { get; init; }

    /// <summary>The ID of the key that signs leaf certificates.</summary>
    public string SigningKeyID { get; init; } = "";

    /// <summary>The ID of the cluster for which the root certificate was created.</summary>
    public string ExternalTrustDomain { get; init; } = "";

    /// <summary>The time at which the certificate becomes valid.</summary>
    public GoTime NotBefore { get; init; } = GoTime.Zero;

    /// <summary>The time at which the certificate expires.</summary>
    public GoTime NotAfter { get; init; } = GoTime.Zero;

    /// <summary>The root certificate, in PEM.</summary>
    public string RootCert { get; init; } = "";

    /// <summary>The intermediate certificates in PEM format, or null if there are none.</summary>
    public IReadOnlyList<string>? IntermediateCerts { get; init; }

    /// <summary>
    /// Whether new leaf certificates are issued under this root. An old root stays in the list until its leaf
    /// certificates have expired.
    /// </summary>
    public bool Active { get; init; }

    /// <summary>When it stopped being active.</summary>
    [JsonField(Ignore = true)]
    public GoTime RotatedOutAt { get; init; } = GoTime.Zero;

    /// <summary>The type of the private key, which is <c>ec</c> or <c>rsa</c>.</summary>
    public string PrivateKeyType { get; init; } = "";

    /// <summary>The length of the private key in bits.</summary>
    public int PrivateKeyBits { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
