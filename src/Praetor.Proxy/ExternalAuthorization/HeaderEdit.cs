using System.Collections.Frozen;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.ExternalAuthorization;

internal enum HeaderAction
{
    Set,
    Append,
    SetIfAbsent,
    SetIfPresent,
    Remove,
}

/// <summary>A change that an authorization service makes to one header of a request or a response.</summary>
/// <param name="Value">Each character is one byte.</param>
internal sealed record HeaderEdit(HeaderAction Action, string Name, StringValues Value = default)
{
    // These headers frame or route a message, or belong to one connection. A change could make the proxy and its peer
    // disagree about where a message ends.
    private static readonly FrozenSet<string> ProtectedNames = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        [.. HopFields.Standard, "Content-Length", "Expect", "Host", "Trailer"]
    );

    /// <summary>Whether the change can be written into a message without adding a line to it.</summary>
    public bool IsValid =>
        IsProtected(Name)
        || Action == HeaderAction.Remove
        || (HeaderSyntax.IsName(Name) && HeaderSyntax.IsValue(Value.ToString()));

    /// <summary>Whether the proxy neither copies this header to an HTTP service nor lets a service change it.</summary>
    public static bool IsProtected(string name) => name.StartsWith(':') || ProtectedNames.Contains(name);

    /// <summary>
    /// CGI and many frameworks give an application <c>x_user</c>, <c>x.user</c> and <c>x-user</c> under one name.
    /// </summary>
    public static string ToCanonicalName(string name) =>
        string.Concat(name.Select(static it => char.IsAsciiLetterOrDigit(it) ? char.ToLowerInvariant(it) : '-'));

    public void ApplyToResponse(IHeaderDictionary headers)
    {
        if (!IsProtected(Name))
        {
            Apply(headers, StringValues.Concat(headers[Name], Value));
        }
    }

    /// <summary>Keeps the rule of <see cref="IncomingRequest"/> that a request header has one value.</summary>
    public void ApplyToRequest(IHeaderDictionary headers)
    {
        if (IsProtected(Name))
        {
            return;
        }

        var joined = this with { Value = HeaderSyntax.Join(Name, Value) };
        joined.Apply(headers, HeaderSyntax.Join(Name, StringValues.Concat(headers[Name], Value)));
    }

    private void Apply(IHeaderDictionary headers, StringValues appended)
    {
        switch (Action)
        {
            case HeaderAction.Remove:
                headers.Remove(Name);
                break;
            case HeaderAction.Append:
                headers[Name] = appended;
                break;
            case HeaderAction.Set:
            case HeaderAction.SetIfAbsent when !headers.ContainsKey(Name):
            case HeaderAction.SetIfPresent when headers.ContainsKey(Name):
                headers[Name] = Value;
                break;
        }
    }
}
