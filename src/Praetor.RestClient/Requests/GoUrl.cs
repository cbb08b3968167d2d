using System.Text;

namespace Praetor.RestClient.Requests;

/// <summary>
/// Escapes URLs as Go's net/url does. Error messages quote the URL, and the server must receive the same URL as from
/// Consul's client.
/// </summary>
/// <remarks>https://pkg.go.dev/net/url</remarks>
public static class GoUrl
{
    /// <summary>Escapes a path, and keeps its slashes.</summary>
    public static string Path(ReadOnlySpan<byte> path) => Escape(path, "$&+,/:;=@"u8, plus: false);

    /// <summary>Escapes one path segment, including its slashes.</summary>
    public static string Segment(string segment) => Escape(Encoding.UTF8.GetBytes(segment), "$&+:=@"u8, plus: false);

    /// <summary>Escapes a query parameter's name or value.</summary>
    public static string Query(string text) => Escape(Encoding.UTF8.GetBytes(text), [], plus: true);

    private static string Escape(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> alsoPlain, bool plus)
    {
        var escaped = new StringBuilder(bytes.Length);
        foreach (var octet in bytes)
        {
            if (char.IsAsciiLetterOrDigit((char)octet) || "-_.~"u8.Contains(octet) || alsoPlain.Contains(octet))
            {
                escaped.Append((char)octet);
            }
            else if (plus && octet == ' ')
            {
                escaped.Append('+');
            }
            else
            {
                escaped.Append('%').Append(Convert.ToHexString([octet]));
            }
        }

        return escaped.ToString();
    }
}
