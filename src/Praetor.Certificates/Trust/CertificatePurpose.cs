using System.Security.Cryptography;

namespace Praetor.Certificates.Trust;

/// <summary>The extended key usages of TLS: RFC 5280, section 4.2.1.12.</summary>
public static class CertificatePurpose
{
    /// <summary>The certificate of the side that accepts a connection.</summary>
    public static Oid Server { get; } = new("1.3.6.1.5.5.7.3.1");

    /// <summary>The certificate of the side that opens a connection.</summary>
    public static Oid Client { get; } = new("1.3.6.1.5.5.7.3.2");
}
