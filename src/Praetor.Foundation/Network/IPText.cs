using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Net;

namespace Praetor.Foundation.Network;

/// <summary>
/// Parses IP addresses as strictly as Go and Envoy do. .NET's own parser reads <c>10.0.0.010</c> as 10.0.0.8, accepts
/// <c>1</c> and <c>0x7f.1</c>, and ignores the port of <c>[::1]:80</c>.
/// </summary>
public static class IPText
{
    /// <summary>Parses an address without brackets and without a zone.</summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out IPAddress? address)
    {
        address = null;
        return !text.AsSpan().ContainsAny('[', '%') && TryParseHost(text, out address);
    }

    /// <summary>
    /// Parses an address to connect to or to listen on. An IPv6 address may have brackets and a zone, as in
    /// <c>[fe80::1%eth0]</c>.
    /// </summary>
    public static bool TryParseHost(string? text, [NotNullWhen(true)] out IPAddress? address)
    {
#pragma warning disable RS0030 // This is the one use of .NET's parser.
        address = IPAddress.TryParse(text, out var parsed) && HasUsualForm(text) ? parsed : null;
#pragma warning restore RS0030
        return address is not null;
    }

    /// <summary>Parses the same forms as <see cref="TryParseHost"/>, with an optional port. The default is 0.</summary>
    public static bool TryParseEndPoint(string text, [NotNullWhen(true)] out IPEndPoint? endPoint)
    {
        endPoint = null;
        var colon = text.LastIndexOf(':');
        if (TryParseHost(text, out var address))
        {
            endPoint = new IPEndPoint(address, 0);
        }
        else if (
            colon > 0
            && TryParseHost(text[..colon], out address)
            && (address.IsIPv4() || text[0] == '[')
            && TryParseNumber(text.AsSpan(colon + 1), out var port)
        )
        {
            endPoint = new IPEndPoint(address, port);
        }

        return endPoint is not null;
    }

    /// <summary>Parses <c>address/bits</c>, and clears the host bits.</summary>
    public static bool TryParseNetwork(string? text, out IPNetwork network)
    {
        network = default;
        if (
            text?.Split('/') is not [var prefix, var length]
            || !TryParse(prefix, out var address)
            || !TryParseNumber(length, out var bits)
            || bits > (address.IsIPv4() ? 32 : 128)
        )
        {
            return false;
        }

        network = new IPNetwork(address, bits);
        return true;
    }

    /// <exception cref="FormatException"><see cref="TryParseHost"/> rejects the text.</exception>
    public static IPAddress ParseHost(string text) =>
        TryParseHost(text, out var address) ? address : throw Invalid(text);

    /// <exception cref="FormatException"><see cref="TryParseEndPoint"/> rejects the text.</exception>
    public static IPEndPoint ParseEndPoint(string text) =>
        TryParseEndPoint(text, out var endPoint) ? endPoint : throw Invalid(text);

    /// <exception cref="FormatException"><see cref="TryParseNetwork"/> rejects the text.</exception>
    public static IPNetwork ParseNetwork(string text) =>
        TryParseNetwork(text, out var network) ? network : throw Invalid(text);

    /// <summary>Examines a text that .NET has accepted. An IPv6 address can end in an IPv4 address.</summary>
    private static bool HasUsualForm(ReadOnlySpan<char> text)
    {
        if (text is ['[', .., not ']'])
        {
            return false;
        }

        var bare = text.IndexOfAny('%', ']') is >= 0 and var end ? text[..end] : text;
        if (bare.Contains(':') && !bare.Contains('.'))
        {
            return true;
        }

        var octets = bare[(bare.LastIndexOf(':') + 1)..];
        foreach (var octet in octets.Split('.'))
        {
            // .NET reads such a number as octal or hexadecimal.
            if (octets[octet] is ['0', _, ..])
            {
                return false;
            }
        }

        return octets.Count('.') == 3;
    }

    private static bool TryParseNumber(ReadOnlySpan<char> text, out ushort number) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);

    private static FormatException Invalid(string text) => new($"invalid IP address: {text}");
}
