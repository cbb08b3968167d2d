using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;

namespace Praetor.Certificates.Chains;

/// <summary>
/// The names for which a CA may issue certificates (RFC 5280, section 4.2.1.10). Each constraint applies only to its
/// own kind of name.
/// </summary>
internal sealed class NameConstraints
{
    // As in Go, a certificate is rejected if the number of names times constraints exceeds this limit.
    private const int ComparisonsMax = 250_000;

    private readonly List<GeneralName> _permitted = [];
    private readonly List<GeneralName> _excluded = [];

    private NameConstraints() { }

    /// <summary>Whether it also limits a kind of name that is not verified, such as directory names.</summary>
    public bool HasUnknownKinds { get; private set; }

    /// <summary>Decodes the value of the extension.</summary>
    /// <exception cref="CryptographicException">It is malformed.</exception>
    public static NameConstraints Decode(byte[] extension)
    {
        try
        {
            var constraints = new NameConstraints();
            var outer = new AsnReader(extension, AsnEncodingRules.DER);
            var fields = outer.ReadSequence();
            constraints.AddSubtrees(fields, 0, constraints._permitted);
            constraints.AddSubtrees(fields, 1, constraints._excluded);
            fields.ThrowIfNotEmpty();
            outer.ThrowIfNotEmpty();
            return constraints.HasUnknownKinds || constraints._permitted.Count + constraints._excluded.Count > 0
                ? constraints
                : throw new CryptographicException("empty name constraints");
        }
        catch (AsnContentException malformed)
        {
            throw new CryptographicException("malformed name constraints", malformed);
        }
    }

    /// <summary>Returns why the constraints forbid one of the names, or null if they permit all.</summary>
    public string? Validate(IReadOnlyList<GeneralName> names) =>
        (long)names.Count * (_permitted.Count + _excluded.Count) > ComparisonsMax
            ? "too many names and constraints"
            : names.Select(Validate).FirstOrDefault(static fault => fault is not null);

    private string? Validate(GeneralName name)
    {
        var permitted = _permitted.FindAll(subtree => subtree.Kind == name.Kind);
        var excluded = _excluded.FindAll(subtree => subtree.Kind == name.Kind);
        if (name.Kind == NameKind.Uri && permitted.Count + excluded.Count == 0)
        {
            return null;
        }

        var labels = name.Kind == NameKind.Address ? [] : ParseDomain(name);
        if (labels is null)
        {
            return $"{DescribeKind(name)} \"{name.Text}\" cannot be matched against constraints";
        }

        if (excluded.Exists(subtree => Contains(subtree, name, labels) || WildcardMatches(name, subtree)))
        {
            return $"{DescribeKind(name)} \"{name.Text}\" is excluded by a constraint";
        }

        if (permitted.Count > 0 && !permitted.Exists(subtree => Contains(subtree, name, labels)))
        {
            return $"{DescribeKind(name)} \"{name.Text}\" is not permitted by any constraint";
        }

        return null;
    }

    /// <summary>The domain labels of a DNS name, email address or URI. Null if the domain is invalid.</summary>
    private static string[]? ParseDomain(GeneralName name) =>
        name.Kind switch
        {
            NameKind.Email => name.Text.Split('@') is [[_, ..], var domain] ? HostNames.ParseLabels(domain) : null,
            NameKind.Uri => name.Authority.Split(':')[0] is [not '[', ..] host && HostNames.ParseAddress(host) is null
                ? HostNames.ParseLabels(host)
                : null,
            _ => HostNames.ParseLabels(name.Text),
        };

    /// <summary>For example, <c>*.example.com</c> is valid for the excluded name <c>db.example.com</c>.</summary>
    private static bool WildcardMatches(GeneralName name, GeneralName subtree) =>
        name.Kind == NameKind.Dns
        && subtree.Text.Split('.')[0] is { Length: > 0 } first
        && Ascii.EqualsIgnoreCase(name.Text, $"*{subtree.Text[first.Length..]}");

    private static bool Contains(GeneralName subtree, GeneralName name, string[] labels)
    {
        if (subtree.Kind == NameKind.Address)
        {
            var (address, length) = (name.Value, name.Value.Length);
            return subtree.Value.Length == 2 * length
                && Enumerable
                    .Range(0, length)
                    .All(i => ((address[i] ^ subtree.Value[i]) & subtree.Value[length + i]) == 0);
        }

        if (subtree.Kind == NameKind.Email && subtree.Text.Split('@') is [var user, var host])
        {
            return name.Text.Split('@') is [var ownUser, var ownHost]
                && user == ownUser
                && Ascii.EqualsIgnoreCase(host, ownHost);
        }

        // With a leading dot the subtree has the names below the domain, and not the domain itself.
        var isBelow = subtree.Text.StartsWith('.');
        var domain = subtree.Text.Split('.', StringSplitOptions.RemoveEmptyEntries);
        return labels.Length >= domain.Length + (isBelow ? 1 : 0)
            && domain.Zip(labels[^domain.Length..]).All(static pair => Ascii.EqualsIgnoreCase(pair.First, pair.Second));
    }

    private static string DescribeKind(GeneralName name) =>
        name.Kind switch
        {
            NameKind.Email => "email address",
            NameKind.Uri => "URI",
            NameKind.Address => "IP address",
            _ => "DNS name",
        };

    private void AddSubtrees(AsnReader fields, int number, List<GeneralName> subtrees)
    {
        var tag = new Asn1Tag(TagClass.ContextSpecific, number, isConstructed: true);
        if (!fields.HasData || fields.PeekTag() != tag)
        {
            return;
        }

        var list = fields.ReadSequence(tag);
        while (list.HasData)
        {
            if (GeneralName.Next(list.ReadSequence()) is not { } subtree)
            {
                HasUnknownKinds = true;
                continue;
            }

            subtrees.Add(
                IsWellFormed(subtree) ? subtree : throw new CryptographicException("malformed name constraint")
            );
        }
    }

    private static bool IsWellFormed(GeneralName subtree) =>
        subtree.Kind switch
        {
            NameKind.Address => subtree.Value.Length is 8 or 32
                && IsPrefixMask(subtree.Value[(subtree.Value.Length / 2)..]),
            NameKind.Email when subtree.Text.Contains('@') => ParseDomain(subtree) is not null,
            NameKind.Uri when HostNames.ParseAddress(subtree.Text) is not null => false,
            _ => subtree.Text == "." || HostNames.ParseLabels(subtree.Text) is not null,
        };

    private static bool IsPrefixMask(byte[] mask) =>
        !string.Concat(mask.Select(static part => $"{part:b8}")).Contains("01", StringComparison.Ordinal);
}
