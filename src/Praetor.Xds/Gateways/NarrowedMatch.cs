using Envoy.Config.Route.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Foundation.Text;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// A match of an <c>http-route</c> rule, to which the conditions of a service's router can be added. The router sees
/// the path after the rule's rewrite, so it selects the same paths of the service as it does for a sidecar.
/// </summary>
/// <remarks>
/// Envoy's match has one condition on the path. A second condition becomes a condition on the header <c>:path</c>,
/// which also contains the query.
/// </remarks>
/// <param name="Match">Shared, and must not be changed.</param>
/// <param name="PrefixRewrite">
/// Replaces the matched prefix. If the match is not a prefix, it replaces the whole path. Empty for none.
/// </param>
internal sealed record NarrowedMatch(RouteMatch Match, string PrefixRewrite)
{
    /// <summary>Takes the place of <see cref="PrefixRewrite"/> if it is not null.</summary>
    public RegexMatchAndSubstitute? RegexRewrite { get; init; }

    /// <summary>Whether a plain rewrite would turn <c>/shop/cart</c> into <c>//cart</c>.</summary>
    public bool DoublesSlash => PrefixRewrite == "/" && Match.Prefix is [.., not '/'];

    /// <summary>Returns matches that cover the same requests, and whose plain rewrites double no slash.</summary>
    public NarrowedMatch[] SplitAtSlash() =>
        DoublesSlash ? [this with { Match = new(Match) { Prefix = Match.Prefix + "/" } }, this] : [this];

    /// <summary>Adds the conditions of a router's route. Returns null if no path can meet both matches.</summary>
    /// <param name="rewrite">The <c>PrefixRewrite</c> of the router's route; empty for none.</param>
    /// <exception cref="RenderException">Envoy cannot express the combination.</exception>
    public NarrowedMatch? Narrow(RouteMatch inner, string rewrite, RenderBudget budget)
    {
        var match = new RouteMatch(Match) { Headers = { inner.Headers }, QueryParameters = { inner.QueryParameters } };
        if (Match.HasPath || (!Match.HasPrefix && PrefixRewrite.Length > 0))
        {
            return NarrowFixedPath(match, inner, rewrite, budget);
        }

        return inner.SafeRegex is null ? NarrowByText(match, inner, rewrite) : NarrowByRegex(match, inner, rewrite);
    }

    /// <summary>The service gets the same path for all requests, so the router's condition is decided now.</summary>
    private NarrowedMatch? NarrowFixedPath(RouteMatch match, RouteMatch inner, string rewrite, RenderBudget budget)
    {
        var path = PrefixRewrite.Length > 0 ? PrefixRewrite : Match.Path;
        var isMatch = inner switch
        {
            { HasPrefix: true } => path.StartsWith(inner.Prefix, ChooseComparison(inner)),
            { HasPath: true } => path.Equals(inner.Path, ChooseComparison(inner)),
            _ => MatchesWhole(inner.SafeRegex.Regex, path, budget),
        };
        if (!isMatch)
        {
            return null;
        }

        var rest = inner.HasPrefix ? path[inner.Prefix.Length..] : "";
        return new(match, rewrite.Length > 0 ? rewrite + rest : PrefixRewrite);
    }

    private static bool MatchesWhole(string regex, string path, RenderBudget budget)
    {
        if (!GoPattern.TryRead($"^(?:{regex})$", out var pattern, out var fault))
        {
            throw new RenderException(fault);
        }

        budget.Charge((long)pattern.Size * path.Length);
        return pattern.IsMatch(path);
    }

    private NarrowedMatch? NarrowByText(RouteMatch match, RouteMatch inner, string rewrite)
    {
        // Every path that the service gets begins with this text. It is empty if the rule has a regular expression.
        var start = PrefixRewrite.Length > 0 ? PrefixRewrite : Match.Prefix;
        if (inner.HasPrefix && start.StartsWith(inner.Prefix, ChooseComparison(inner)))
        {
            return new(match, rewrite.Length > 0 ? rewrite + start[inner.Prefix.Length..] : PrefixRewrite);
        }

        var wanted = inner.HasPrefix ? inner.Prefix : inner.Path;
        if (!wanted.StartsWith(start, ChooseComparison(inner)))
        {
            return null;
        }

        var requested = Match.Prefix + wanted[start.Length..];
        var ignoresCase = inner.CaseSensitive == false;
        var pattern = (ignoresCase ? "(?i)^" : "^") + Matchers.Quoted(requested);
        match.Headers.Add(
            BuildPathHeader(
                inner.HasPrefix
                    ? new() { Prefix = requested, IgnoreCase = ignoresCase }
                    : new() { SafeRegex = Matchers.Pattern(pattern + @"(\?.*)?") }
            )
        );
        if (rewrite.Length == 0)
        {
            return new(match, PrefixRewrite);
        }

        // A backslash would refer to a group of the pattern.
        var substitution = rewrite.Replace(@"\", "%5C", StringComparison.Ordinal);
        return new(match, "")
        {
            RegexRewrite = new() { Pattern = Matchers.Pattern(pattern), Substitution = substitution },
        };
    }

    private NarrowedMatch NarrowByRegex(RouteMatch match, RouteMatch inner, string rewrite)
    {
        if (!Match.HasPrefix || (PrefixRewrite.Length > 0 && PrefixRewrite != Match.Prefix))
        {
            throw new RenderException(
                "a PathRegex cannot be combined with another regular expression for the path, or with a URLRewrite"
            );
        }

        match.Headers.Add(BuildPathHeader(new() { Prefix = Match.Prefix }));
        match.SafeRegex = inner.SafeRegex;
        return new(match, rewrite);
    }

    private static HeaderMatcher BuildPathHeader(StringMatcher text) => new() { Name = ":path", StringMatch = text };

    private static StringComparison ChooseComparison(RouteMatch match) =>
        match.CaseSensitive == false ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
}
