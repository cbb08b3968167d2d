using System.Globalization;
using System.Text;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>Reads the first line and the headers of an HTTP/1.1 message, and no byte after them.</summary>
internal static class HttpHead
{
    /// <summary>Returns false if the connection closes before the empty line.</summary>
    /// <param name="head">Receives each byte as one character, so it keeps an incomplete head too.</param>
    public static async Task<bool> ReadAsync(Stream stream, StringBuilder head)
    {
        var next = new byte[1];
        while (await stream.ReadAsync(next) > 0)
        {
            if (head.Append((char)next[0]) is [.., '\r', '\n', '\r', '\n'])
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Reads as many bytes as the <c>Content-Length</c> of a head announces.</summary>
    public static async Task<string> ReadBodyAsync(Stream stream, string head)
    {
        const string Header = "Content-Length: ";
        var line = Array.Find(head.Split("\r\n"), static it => it.StartsWith(Header, StringComparison.Ordinal));
        if (line?[Header.Length..] is not { } length || length == "0")
        {
            return "";
        }

        var body = new byte[int.Parse(length, CultureInfo.InvariantCulture)];
        await stream.ReadExactlyAsync(body);
        return Encoding.Latin1.GetString(body);
    }
}
