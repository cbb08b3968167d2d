using System.Text;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Routes;

/// <summary>How a route changes the path and the host of its requests. Immutable.</summary>
internal sealed class RequestRewrite(RouteMatch match, RouteAction action)
{
    private readonly GoPattern? _pattern = action.RegexRewrite is { } rewrite
        ? CompiledMatchers.CompilePattern(rewrite.Pattern?.Regex ?? "")
        : null;
    private readonly string _prefix = Checked(action.PrefixRewrite);
    private readonly string _substitution = Checked(action.RegexRewrite?.Substitution ?? "");
    private readonly string _host = Checked(action.HostRewriteLiteral);

    /// <summary>The path and query string to forward. Only the matched text is replaced.</summary>
    public string RewriteTarget(RequestAttributes request) =>
        _prefix.Length > 0 ? _prefix + request.Target[(match.HasPrefix ? match.Prefix.Length : request.Path.Length)..]
        : _pattern is not null ? Replaced(_pattern, request.Path) + request.Target[request.Path.Length..]
        : request.Target;

    /// <summary>The <c>Host</c> header for an upstream; null to keep the client's value.</summary>
    public string? RewriteHost(System.Net.EndPoint upstream) =>
        _host.Length > 0 ? _host
        : action.AutoHostRewrite == true && upstream is System.Net.DnsEndPoint named ? named.Host
        : null;

    // A space or a line break could smuggle another request to the upstream.
    private static string Checked(string text) =>
        text.AsSpan().ContainsAnyExceptInRange('!', '~')
            ? throw new RejectedResourceException(
                $"the rewrite {GoQuote.Quote(text)} contains a character that is not allowed in a URL"
            )
            : text;

    /// <summary>Replaces each match; <c>\1</c> in the substitution is the first group.</summary>
    private string Replaced(GoPattern pattern, string path)
    {
        var (result, end) = (new StringBuilder(), 0);
        foreach (var groups in pattern.Matches(path, CancellationToken.None))
        {
            var whole = groups[0] ?? ..0;
            result.Append(path, end, whole.Start.Value - end);
            for (var at = 0; at < _substitution.Length; at++)
            {
                if (_substitution.AsSpan(at) is ['\\', >= '0' and <= '9', ..])
                {
                    result.Append(path[groups.ElementAtOrDefault(_substitution[++at] - '0') ?? ..0]);
                }
                else
                {
                    result.Append(_substitution[at]);
                }
            }

            end = whole.End.Value;
        }

        return result.Append(path.AsSpan(end)).ToString();
    }
}
