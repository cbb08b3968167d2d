namespace Praetor.Foundation.Signing;

/// <summary>
/// The parsed fields of a certificate. IDs are hexadecimal bytes separated by colons, as Consul shows them.
/// </summary>
public sealed record CertificateDetails
{
    /// <summary>The SHA-1 of the whole certificate, which is the ID of a root.</summary>
    public required string Fingerprint { get; init; }

    public required SubjectKey Key { get; init; }

    /// <summary>Its subject key ID; the SHA-256 of its key if it has none.</summary>
    public required string KeyId { get; init; }

    /// <summary>The <see cref="KeyId"/> of its issuer; empty if it names none.</summary>
    public required string AuthorityKeyId { get; init; }

    /// <summary>Whether it may sign other certificates.</summary>
    public required bool IsCA { get; init; }

    /// <summary>Its alternative names; the common name is not read.</summary>
    public required SubjectNames Names { get; init; }

    public required CertificateTerms Terms { get; init; }
}

/// <summary>The public key and the names of a certificate signing request. None of them has been validated.</summary>
public sealed record SigningRequest(SubjectKey Key, SubjectNames Names);
