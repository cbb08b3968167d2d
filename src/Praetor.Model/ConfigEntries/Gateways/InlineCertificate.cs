using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>inline-certificate</c>: a certificate that listeners of api gateways serve.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record InlineCertificate : ConfigEntryRecord, IConfigEntryRecord<InlineCertificate>
{
    public string Kind { get; init; } = ConfigEntryKinds.InlineCertificate;

    public string Name { get; init; } = "";

    /// <summary>The certificate, in PEM.</summary>
    public string Certificate { get; init; } = "";

    /// <summary>In PEM. A token that may read the entry sees it.</summary>
    public string PrivateKey { get; init; } = "";

    /// <summary>The certificate's common name, and then its DNS names; empty if it cannot be parsed.</summary>
    public IReadOnlyList<string> Hosts() => InlineCertificateRules.HostsOf(this);

    public InlineCertificate Normalize() => this with { Kind = ConfigEntryKinds.InlineCertificate };

    public string? Fault() => EntryRules.FaultOfMeta(Meta) ?? InlineCertificateRules.FaultOf(this);
}
