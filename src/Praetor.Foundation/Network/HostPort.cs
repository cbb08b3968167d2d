using System.Globalization;

namespace Praetor.Foundation.Network;

/// <summary>Formats and parses <c>host:port</c> strings.</summary>
public static class HostPort
{
    /// <summary>Joins a host and a port, with brackets around an IPv6 address.</summary>
    public static string Join(string host, int port) =>
        (host.Contains(':', StringComparison.Ordinal) ? $"[{host}]:" : $"{host}:")
        + port.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Splits at the last colon, so an IPv6 address needs no brackets. The host is returned without them. Neither part
    /// is checked. Returns null if there is no colon.
    /// </summary>
    public static (string Host, string Port)? Split(string text)
    {
        var colon = text.LastIndexOf(':');
        return colon < 0
            ? null
            : (text[..colon] is ['[', .. var inner, ']'] ? inner : text[..colon], text[(colon + 1)..]);
    }

    /// <summary>Like <see cref="Split"/>, but returns null for an IPv6 address without a port, such as <c>::1</c>.</summary>
    public static (string Host, string Port)? SplitUnlessIPv6(string text) =>
        text.Count(':') == 1 || (text.StartsWith('[') && text.AsSpan(0, text.LastIndexOf(':') + 1).EndsWith("]:"))
            ? Split(text)
            : null;

    /// <summary>Parses a number from 0 to 65535, without a sign or spaces.</summary>
    public static bool TryParsePort(string text, out ushort port) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out port);

    /// <summary>Like <see cref="Split"/>, but requires a host, and a port from 1 to 65535.</summary>
    public static bool TrySplit(string text, out string host, out ushort port)
    {
        (host, var digits) = Split(text) ?? ("", text);
        return TryParsePort(digits, out port) && port > 0 && host.Length > 0 && !host.AsSpan().ContainsAny('[', ']');
    }
}
