using Praetor.Foundation.Text;
using Praetor.RestClient.Requests;
using Praetor.Templates;

namespace Praetor.Renderer.Queries;

/// <summary>
/// Puts names from templates into the paths of requests. A name may come from data that others write. Pure.
/// </summary>
internal static class RequestPaths
{
    /// <summary>The escaped name, with its slashes.</summary>
    /// <exception cref="TemplateException">
    /// It has the segment <c>..</c>, for which a server redirects the request, with its token, to another path.
    /// </exception>
    public static string Escape(string name) =>
        name.Split('/').Contains("..") ? throw Rejection(name, "..") : GoUrl.Path(GoString.ToBytes(name));

    /// <summary>
    /// Escapes the name of a node or a service. Unlike a KV key, such a name may not have a <c>.</c> segment, which a
    /// path would read as the current directory.
    /// </summary>
    /// <exception cref="TemplateException">It has the segment <c>.</c> or <c>..</c>.</exception>
    public static string EscapeName(string name) =>
        name.Split('/').Contains(".") ? throw Rejection(name, ".") : Escape(name);

    private static TemplateException Rejection(string name, string segment) =>
        new($"{GoQuote.Quote(name)} has the segment \"{segment}\", which would lead to another path");
}
