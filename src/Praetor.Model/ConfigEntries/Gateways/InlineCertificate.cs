using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The <c>inline-certificate</c> config entry holds a certificate for API gateway listeners.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record InlineCertificate : ConfigEntryRecord, IConfigEntryRecord<InlineCertificate>
{
    /// <summary>The kind must be <c>inline-certificate</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.InlineCertificate;

    /// <summary>
    /// The name by which the listeners of API gateways refer to the certificate. This field is required.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>The certificate in PEM format. This field is required.</summary>
    public string Certificate { get; init; } = "";

    /// <summary>
    /// The private key in PEM format. An RSA key must have at least 2,048 bits. Every ACL token that may read the
    /// config entry can read the key. This field is required.
    /// </summary>
    public string PrivateKey { get; init; } = "";

    /// <summary>The certificate's common name, and then its DNS names; empty if it cannot be parsed.</summary>
    public IReadOnlyList<string> Hosts() => InlineCertificateRules.ReadHosts(this);

    /// <summary>Returns null if the certificate cannot be parsed.</summary>
    public GatewayCertificate? Validity() => InlineCertificateRules.ReadValidity(this);

    public InlineCertificate Normalize() => this with { Kind = ConfigEntryKinds.InlineCertificate };

    public string? Fault() => EntryRules.ValidateMeta(Meta) ?? InlineCertificateRules.Validate(this);
}
