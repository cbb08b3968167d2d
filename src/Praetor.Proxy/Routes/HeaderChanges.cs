using System.Text;
using Envoy.Config.Core.V3;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Text;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using AppendAction = Envoy.Config.Core.V3.HeaderValueOption.Types.HeaderAppendAction;

namespace Praetor.Proxy.Routes;

/// <summary>The headers that one level of the route configuration removes and then adds. Immutable.</summary>
internal sealed class HeaderChanges(IEnumerable<HeaderValueOption> added, IEnumerable<string> removed)
{
    // Operators can copy headers, including those added earlier, so a few rules could grow a request until memory runs
    // out. Upstreams do not accept larger headers anyway.
    private const int AddedLengthMax = 60 * 1024;

    // Each operator may read a header of that size, even if it outputs none of it.
    private const int OperatorsMax = 100;

    private readonly string[] _removed = [.. removed.Select(Checked)];
    private readonly Addition[] _added = Checked([
        .. added.Select(static it => new Addition(
            Checked(it.Header?.Key ?? ""),
            new TrafficFormat(it.Header?.Value ?? ""),
            it.Append == false ? AppendAction.OverwriteIfExistsOrAdd : it.AppendAction,
            it.KeepEmptyValue
        )),
    ]);

    /// <summary>
    /// Applies the levels in order. Returns false if they add too much, in which case the message must not be sent.
    /// </summary>
    public static bool TryApply(HeaderChanges[] levels, IHeaderDictionary headers, Traffic traffic)
    {
        var room = AddedLengthMax;
        for (var at = 0; at < levels.Length && room >= 0; at++)
        {
            levels[at].Apply(headers, traffic, ref room);
        }

        return room >= 0;
    }

    private void Apply(IHeaderDictionary headers, Traffic traffic, ref int room)
    {
        foreach (var name in _removed)
        {
            headers.Remove(name);
        }

        foreach (var (name, format, action, keepsEmpty) in _added)
        {
            var value = ToHeaderBytes(format.Format(traffic, missing: "", room));
            if ((room -= name.Length + value.Length) < 0)
            {
                return;
            }

            var applies = action switch
            {
                AppendAction.AddIfAbsent => !headers.ContainsKey(name),
                AppendAction.OverwriteIfExists => headers.ContainsKey(name),
                _ => true,
            };
            if (applies && (value.Length > 0 || keepsEmpty))
            {
                headers[name] =
                    action == AppendAction.AppendIfExistsOrAdd
                        ? Microsoft.Extensions.Primitives.StringValues.Concat(headers[name], value)
                        : value;
            }
        }
    }

    private static Addition[] Checked(Addition[] additions) =>
        additions.Sum(static it => it.Value.OperatorCount) <= OperatorsMax
            ? additions
            : throw new RejectedResourceException($"the changes of headers have more than {OperatorsMax} operators");

    /// <summary>
    /// Rejects changes of <c>Host</c>, as Envoy does. Changes of the framing headers would let the two sides disagree
    /// about where a message ends.
    /// </summary>
    private static string Checked(string name) =>
        HeaderSyntax.IsName(name) && name.ToLowerInvariant() is not ("host" or "content-length" or "transfer-encoding")
            ? name
            : throw new RejectedResourceException($"a route may not change the header {GoQuote.Quote(name)}");

    /// <summary>
    /// Converts text to one character per UTF-8 byte, which is how headers are written. Control characters become
    /// spaces.
    /// </summary>
    private static string ToHeaderBytes(string text) =>
        text.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? string.Concat(Encoding.UTF8.GetBytes(text).Select(static it => it is < 0x20 or 0x7f ? ' ' : (char)it))
            : text;

    private sealed record Addition(string Name, TrafficFormat Value, AppendAction Action, bool KeepsEmpty);
}
