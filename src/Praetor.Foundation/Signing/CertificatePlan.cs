namespace Praetor.Foundation.Signing;

/// <summary>Everything that a new certificate is to say about its subject.</summary>
public sealed record CertificatePlan(CertificateRole Role, SubjectKey Key, SubjectNames Names, CertificateTerms Terms);

/// <summary>The place of a certificate in a chain, which decides its constraints and key usages.</summary>
public enum CertificateRole
{
    /// <summary>An authority without a limit on the length of chains.</summary>
    Root,

    /// <summary>An authority that may sign only leaves.</summary>
    Intermediate,

    /// <summary>A client and server of TLS.</summary>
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

    /// <summary>IP addresses in their usual text.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    public IReadOnlyList<string> Uris { get; init; } = [];

    /// <summary>They are read so that a request can be refused, and never written.</summary>
    public IReadOnlyList<string> Emails { get; init; } = [];
}
