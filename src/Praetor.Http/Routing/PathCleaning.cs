using System.Text;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;

namespace Praetor.Http.Routing;

/// <summary>
/// Normalizes paths as Go's ServeMux does. It removes empty, <c>.</c> and <c>..</c> segments, and keeps a trailing
/// slash.
/// </summary>
internal static class PathCleaning
{
    /// <summary>Checks without copying whether a path is clean, as nearly all paths are.</summary>
    public static bool IsClean(ReadOnlySpan<byte> path)
    {
        var rest = path[1..];
        while (true)
        {
            var slash = rest.IndexOf((byte)'/');
            var segment = slash < 0 ? rest : rest[..slash];
            if (segment is [] ? slash >= 0 : segment is [(byte)'.'] or [(byte)'.', (byte)'.'])
            {
                return false;
            }

            if (slash < 0)
            {
                return true;
            }

            rest = rest[(slash + 1)..];
        }
    }

    public static ByteString Clean(ReadOnlySpan<byte> path)
    {
        // Latin-1 maps each byte to one character and back.
        var clean = GoPath.Clean("/" + Encoding.Latin1.GetString(path));
        return ByteString.Adopt(Encoding.Latin1.GetBytes(clean != "/" && path[^1] == '/' ? clean + "/" : clean));
    }
}
