using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;

namespace Praetor.Http.WebUi;

/// <summary>
/// Reads the path prefix that a reverse proxy has removed from a request and reported in <c>X-Forwarded-Prefix</c>.
/// </summary>
internal static partial class ForwardedPrefix
{
    /// <summary>
    /// Returns the prefix without a trailing slash. Returns an empty string if the content path starts with the prefix,
    /// because the proxy has then not removed it.
    /// </summary>
    public static string Read(IHeaderDictionary request, string contentPath)
    {
        var prefix = request["X-Forwarded-Prefix"].ToString().TrimEnd('/');
        return PlainPath().IsMatch(prefix) && !contentPath.StartsWith(prefix + "/", StringComparison.Ordinal)
            ? prefix
            : "";
    }

    // The prefix is written into the page, so it must not be able to name another host or end an attribute.
    [GeneratedRegex(@"^(/[A-Za-z0-9_-][A-Za-z0-9_.:-]{0,127}){1,16}\z")]
    private static partial Regex PlainPath();
}
