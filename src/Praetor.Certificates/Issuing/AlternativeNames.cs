using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Praetor.Certificates.Chains;
using Praetor.Foundation.Network;

namespace Praetor.Certificates.Issuing;

/// <summary>
/// The extension Subject Alternative Name, read and written as ASN.1. The framework's builder would add a slash to the
/// URI of a trust domain, and turn <c>svc/x/../admin</c> into another name.
/// </summary>
public sealed record AlternativeNames
{
    private const string Oid = "2.5.29.17";

    public IReadOnlyList<string> Dns { get; init; } = [];

    /// <summary>IP addresses in their usual text.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    public IReadOnlyList<string> Uris { get; init; } = [];

    /// <summary>Email addresses are decoded, but never encoded.</summary>
    public IReadOnlyList<string> Emails { get; init; } = [];

    /// <summary>The names in all such extensions, should there be several.</summary>
    /// <exception cref="CryptographicException">One is malformed.</exception>
    public static AlternativeNames In(IEnumerable<X509Extension> extensions)
    {
        var names = extensions
            .Where(static extension => extension.Oid?.Value == Oid)
            .SelectMany(static extension => GeneralName.Decode(extension.RawData))
            .ToLookup(static name => name.Kind, static name => name.Text);
        return new AlternativeNames
        {
            Dns = [.. names[NameKind.Dns]],
            Addresses = [.. names[NameKind.Address]],
            Uris = [.. names[NameKind.Uri]],
            Emails = [.. names[NameKind.Email]],
        };
    }

    /// <summary>The extension with DNS names, addresses and URIs, in this order.</summary>
    /// <exception cref="CryptographicException">A name is not ASCII.</exception>
    public X509Extension ToExtension(bool isCritical)
    {
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            Write(NameKind.Dns, Dns.Select(EncodeAscii));
            Write(NameKind.Address, Addresses.Select(static text => IPText.ParseHost(text).GetAddressBytes()));
            Write(NameKind.Uri, Uris.Select(EncodeAscii));
        }

        return new X509Extension(Oid, writer.Encode(), isCritical);

        void Write(NameKind kind, IEnumerable<byte[]> values)
        {
            foreach (var value in values)
            {
                writer.WriteOctetString(value, new Asn1Tag(TagClass.ContextSpecific, (int)kind));
            }
        }
    }

    private static byte[] EncodeAscii(string name) =>
        Ascii.IsValid(name) ? Encoding.ASCII.GetBytes(name) : throw new CryptographicException("a name is not ASCII");
}
