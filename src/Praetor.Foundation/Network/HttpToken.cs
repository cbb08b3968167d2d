using System.Buffers;

namespace Praetor.Foundation.Network;

/// <summary>The syntax of HTTP methods and header names (RFC 9110, section 5.6.2).</summary>
public static class HttpToken
{
    private static readonly SearchValues<char> Characters = SearchValues.Create(
        "!#$%&'*+-.^_`|~0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
    );

    public static bool IsValid(string text) => text.Length > 0 && !text.AsSpan().ContainsAnyExcept(Characters);
}
