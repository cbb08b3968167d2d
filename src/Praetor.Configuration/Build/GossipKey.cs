using System.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Configuration.Build;

/// <summary>The rules for a gossip key: base64 of 16, 24 or 32 bytes.</summary>
internal static class GossipKey
{
    /// <summary>Go's error text for an invalid key, or null.</summary>
    public static string? Validate(string text)
    {
        try
        {
            return GoBase64.Decode(Encoding.UTF8.GetBytes(text)).Length is 16 or 24 or 32
                ? null
                : "memberlist: invalid key size: key size must be 16, 24 or 32 bytes";
        }
        catch (JsonFormatException malformed)
        {
            return malformed.Message;
        }
    }
}
