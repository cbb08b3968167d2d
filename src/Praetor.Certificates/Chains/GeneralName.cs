using System.Formats.Asn1;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Praetor.Certificates.Chains;

/// <summary>The kinds of names that are verified, with their tags: RFC 5280, section 4.2.1.6.</summary>
internal enum NameKind
{
    Email = 1,
    Dns = 2,
    Uri = 6,
    Address = 7,
}

/// <summary>
/// An alternative name of a subject, or the base of a name constraint. It is read as it is written:
/// <see cref="System.Uri"/> would turn <c>svc/x/../admin</c> into another name.
/// </summary>
/// <param name="Kind">What it names.</param>
/// <param name="Value">
/// ASCII text, or the bytes of an IP address. In a constraint, the mask follows the address.
/// </param>
internal sealed partial record GeneralName(NameKind Kind, byte[] Value)
{
    /// <summary>The name as text. Do not use it for an IP address constraint.</summary>
    public string Text => Kind == NameKind.Address ? new IPAddress(Value).ToString() : Encoding.ASCII.GetString(Value);

    /// <summary>The host of a URI with its port, if it has one; empty if it has no host.</summary>
    public string Authority => UriAuthority().Match(Text).Groups[1].Value;

    /// <summary>
    /// The names in the value of the extension Subject Alternative Name, without those of other kinds.
    /// </summary>
    /// <exception cref="CryptographicException">It is malformed.</exception>
    public static List<GeneralName> Decode(byte[] extension)
    {
        try
        {
            var names = new List<GeneralName>();
            var list = new AsnReader(extension, AsnEncodingRules.DER).ReadSequence();
            while (list.HasData)
            {
                if (Next(list) is { } name)
                {
                    names.Add(
                        name.IsWellFormed ? name : throw new CryptographicException("malformed alternative name")
                    );
                }
            }

            return names;
        }
        catch (AsnContentException malformed)
        {
            throw new CryptographicException("malformed alternative names", malformed);
        }
    }

    /// <summary>Reads the next name. Returns null for an unsupported kind of name.</summary>
    /// <exception cref="AsnContentException">It is malformed.</exception>
    public static GeneralName? Next(AsnReader reader)
    {
        var tag = reader.PeekTag();
        var value = reader.PeekContentBytes();
        reader.ReadEncodedValue();
        var kind = (NameKind)tag.TagValue;
        if (tag is not { TagClass: TagClass.ContextSpecific, IsConstructed: false } || !Enum.IsDefined(kind))
        {
            return null;
        }

        return kind == NameKind.Address || Ascii.IsValid(value.Span)
            ? new GeneralName(kind, value.ToArray())
            : throw new AsnContentException("a name is not ASCII");
    }

    private bool IsWellFormed =>
        Kind switch
        {
            NameKind.Address => Value.Length is 4 or 16,
            NameKind.Uri => !Text.Any(char.IsControl)
                && HostAndPort().IsMatch(Authority)
                && HostNames.ParseLabels(Authority) is not null,
            _ => true,
        };

    // RFC 3986, appendix B.
    [GeneratedRegex("^(?:[^:/?#]+:)?//(?:[^/?#]*@)?([^/?#]*)")]
    private static partial Regex UriAuthority();

    [GeneratedRegex(@"^(?:\[[^\]]*\]|[^%\\^`{|}:]*)(?::[0-9]*)?$")]
    private static partial Regex HostAndPort();
}
