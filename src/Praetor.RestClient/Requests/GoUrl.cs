using System.Text;
using Praetor.Foundation.Network;

namespace Praetor.RestClient.Requests;

/// <summary>
/// Escapes URLs as Go's net/url does. Error messages quote the URL, and the server must receive the same URL as from
/// Consul's client.
/// </summary>
/// <remarks>https://pkg.go.dev/net/url</remarks>
public static class GoUrl
{
    /// <summary>Escapes a path, and keeps its slashes.</summary>
    public static string Path(ReadOnlySpan<byte> path) => UrlText.EscapePath(path);

    /// <summary>Escapes one path segment, including its slashes.</summary>
    public static string Segment(string segment) => UrlText.Escape(Encoding.UTF8.GetBytes(segment), "$&+:=@");

    /// <summary>Escapes a query parameter's name or value.</summary>
    public static string Query(string text) => UrlText.Escape(Encoding.UTF8.GetBytes(text), " ").Replace(' ', '+');
}
