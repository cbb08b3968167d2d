namespace Praetor.Foundation.Signing;

/// <summary>The contents of a certificate that is to be issued.</summary>
public sealed record CertificatePlan(CertificateRole Role, SubjectKey Key, SubjectNames Names, CertificateTerms Terms);

/// <summary>The place of a certificate in a chain, which decides its constraints and key usages.</summary>
public enum CertificateRole
{
    /// <summary>A CA without a path length constraint.</summary>
    Root,

    /// <summary>A CA that may sign only leaf certificates.</summary>
    Intermediate,

    /// <summary>A certificate for TLS clients and servers.</summary>
    Leaf,
}

/// <summary>
/// The serial number of a certificate, and the time in which it is valid. Fractions of a second are dropped.
/// </summary>
/// <param name="Serial">The low 64 bits, if the number has more.</param>
/// <param name="NotBefore">The first moment of its validity.</param>
/// <param name="NotAfter">The last moment of its validity.</param>
public sealed record CertificateTerms(ulong Serial, DateTimeOffset NotBefore, DateTimeOffset NotAfter);

/// <summary>A public key that is ECDSA or RSA.</summary>
/// <param name="Encoded">Its SubjectPublicKeyInfo in base64.</param>
/// <param name="Type"><c>ec</c> or <c>rsa</c>.</param>
/// <param name="Bits">The size of its curve or modulus.</param>
public sealed record SubjectKey(string Encoded, string Type, int Bits);

/// <summary>The names of a certificate's subject. All but the common name are alternative names, in ASCII.</summary>
public sealed record SubjectNames
{
    /// <summary>Empty for a certificate with an empty subject.</summary>
    public string CommonName { get; init; } = "";

    public IReadOnlyList<string> Dns { get; init; } = [];

    /// <summary>The IP addresses in their standard notation.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    public IReadOnlyList<string> Uris { get; init; } = [];

    /// <summary>Parsed only so that a signing request with them can be rejected. They are never written.</summary>
    public IReadOnlyList<string> Emails { get; init; } = [];
}
