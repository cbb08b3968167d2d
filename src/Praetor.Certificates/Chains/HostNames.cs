using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Network;

namespace Praetor.Certificates.Chains;

/// <summary>
/// Compares a host with the alternative names of a certificate (RFC 6125, section 6.4). The common name never counts,
/// and only ASCII letters are compared without case.
/// </summary>
internal static partial class HostNames
{
    /// <summary>Returns Go's error text if the certificate does not match the host, and otherwise null.</summary>
    /// <param name="certificate">The peer's own certificate.</param>
    /// <param name="host">A DNS name, or an IP address with or without brackets.</param>
    public static string? Validate(ChainCertificate certificate, string host)
    {
        var address = ParseAddress(host is ['[', .. var inner, ']'] ? inner : host);
        var kind = address is null ? NameKind.Dns : NameKind.Address;
        var names = certificate.Names.Where(name => name.Kind == kind).ToList();
        if (names.Any(name => address is null ? Matches(name.Text, host) : IsSame(new IPAddress(name.Value), address)))
        {
            return null;
        }

        if (names.Count > 0)
        {
            return $"certificate is valid for {string.Join(", ", names.Select(static name => name.Text))}, not {host}";
        }

        if (address is not null)
        {
            return $"cannot validate certificate for {host} because it doesn't contain any IP SANs";
        }

        if (certificate.AlternativeNames.IsEmpty)
        {
            return "certificate relies on legacy Common Name field, use SANs instead";
        }

        return $"certificate is not valid for any names, but wanted to match {host}";
    }

    /// <summary>
    /// The labels of a domain, without a leading dot; null if one is empty or has a character that is not printable.
    /// </summary>
    public static string[]? ParseLabels(string domain)
    {
        string[] labels = domain.Length == 0 ? [] : (domain[0] == '.' ? domain[1..] : domain).Split('.');
        return labels.Any(static label => label.Length == 0 || label.AsSpan().ContainsAnyExceptInRange('!', '~'))
            ? null
            : labels;
    }

    /// <summary>Returns null for a host name.</summary>
    public static IPAddress? ParseAddress(string text) => IPText.TryParse(text, out var address) ? address : null;

    private static bool IsSame(IPAddress first, IPAddress second) => first.MapToIPv6().Equals(second.MapToIPv6());

    /// <summary>
    /// A wildcard is the whole first label, and matches one label. Names that are not host names match only themselves.
    /// </summary>
    private static bool Matches(string pattern, string host)
    {
        var name = host.EndsWith('.') ? host[..^1] : host;
        var isWildcard = pattern == "*" || pattern.StartsWith("*.", StringComparison.Ordinal);
        if (!HostName().IsMatch(name) || !HostName().IsMatch(isWildcard ? $"x{pattern[1..]}" : pattern))
        {
            return name.Length > 0 && Ascii.EqualsIgnoreCase(pattern, host);
        }

        return isWildcard
            ? Ascii.EqualsIgnoreCase(pattern.AsSpan(1), name.AsSpan(name.Split('.')[0].Length))
            : Ascii.EqualsIgnoreCase(pattern, name);
    }

    [GeneratedRegex(@"^[A-Za-z0-9_][A-Za-z0-9_-]*(?:\.[A-Za-z0-9_][A-Za-z0-9_-]*)*\z")]
    private static partial Regex HostName();
}
