using System.Text.RegularExpressions;

namespace Praetor.Foundation.Text;

/// <summary>
/// The parts of the URLs in a text that often hold credentials: the user with its password, and the query.
/// </summary>
public static partial class UrlSecrets
{
    // Up to the last @ before the path: a password may have one too.
    [GeneratedRegex("""(?<=://)[^/\s]*@|\?[^\s"=?]*=[^\s"]*""", RegexOptions.CultureInvariant)]
    private static partial Regex Parts { get; }

    /// <summary>Gives <c>http://host/path</c>.</summary>
    public static string Remove(string text) => Parts.Replace(text, "");

    /// <summary>Gives <c>http://MARK@host/path?MARK</c>, for a URL that has both parts.</summary>
    public static string Replace(string text, string mark) =>
        Parts.Replace(text, part => part.Value[0] == '?' ? $"?{mark}" : $"{mark}@");
}
