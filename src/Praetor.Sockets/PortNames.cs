using System.Globalization;
using Praetor.Files;

namespace Praetor.Sockets;

/// <summary>Resolves the port in an address such as <c>127.0.0.1:domain</c>.</summary>
public static class PortNames
{
    private const string WellKnown = "domain 53/tcp\nhttp 80/tcp\nhttps 443/tcp\n";

    // The words of a line are a name, a port with its protocol, and aliases.
    private static readonly Lazy<string[][]> Lines = new(static () =>
        [
            .. from line in (WellKnown + ReadServices()).Split('\n')
            let words = line.Split('#')[0].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
            where words.Length > 1
            select words,
        ]
    );

    /// <summary>Parses a decimal number, or a name from <c>/etc/services</c>.</summary>
    public static bool TryParse(string text, out ushort port)
    {
        var number =
            text.All(char.IsAsciiDigit) || text.Contains('/', StringComparison.Ordinal)
                ? text
                : Array.Find(Lines.Value, it => it.Contains(text, StringComparer.OrdinalIgnoreCase))?[1].Split('/')[0];
        return ushort.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out port);
    }

    private static string ReadServices()
    {
        try
        {
            return HostFile.ReadSystemText("/etc/services");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // Windows and many container images lack the file. The well-known names still work there.
            return "";
        }
    }
}
