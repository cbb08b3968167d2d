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
    /// Splits at the last colon, so an IPv6 address needs no brackets. The host is returned without them, and is not
    /// checked further.
    /// </summary>
    /// <returns>False without a host, or without a port from 1 to 65535.</returns>
    public static bool TrySplit(string text, out string host, out ushort port)
    {
        var colon = text.LastIndexOf(':');
        host = text[..Math.Max(colon, 0)];
        host = host is ['[', .., ']'] ? host[1..^1] : host;
        return ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out port)
            && port > 0
            && host.Length > 0
            && !host.AsSpan().ContainsAny('[', ']');
    }
}
