using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// The <c>file-system-certificate</c> config entry (Consul 1.19) names a certificate that API gateways read from their
/// own disks. Servers never read the files.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record FileSystemCertificate : ConfigEntryRecord, IConfigEntryRecord<FileSystemCertificate>
{
    /// <summary>The kind must be <c>file-system-certificate</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.FileSystemCertificate;

    /// <inheritdoc cref="InlineCertificate.Name"/>
    public string Name { get; init; } = "";

    /// <summary>The path of the certificate's PEM file on the gateway's host. This field is required.</summary>
    public string Certificate { get; init; } = "";

    /// <summary>The path of the private key's PEM file on the gateway's host. This field is required.</summary>
    public string PrivateKey { get; init; } = "";

    public FileSystemCertificate Normalize() => this with { Kind = ConfigEntryKinds.FileSystemCertificate };

    public string? Fault() =>
        EntryRules.ValidateName(Name)
        ?? EntryRules.ValidateMeta(Meta)
        ?? (
            EntryRules.CountSet(Certificate, PrivateKey) == 2
                ? null
                : "Certificate and PrivateKey must both be paths of files"
        );
}
