using Envoy.Config.Route.V3;
using Envoy.Type.Matcher.V3;
using Microsoft.Extensions.Primitives;
using Praetor.Foundation.Text;
using Praetor.Proxy.Http;
using Praetor.Proxy.Resources;
using HeaderCase = Envoy.Config.Route.V3.HeaderMatcher.HeaderMatchSpecifierOneofCase;
using TextCase = Envoy.Type.Matcher.V3.StringMatcher.MatchPatternOneofCase;

namespace Praetor.Proxy.Matching;

/// <summary>Whether a text meets a condition.</summary>
/// <param name="request">
/// The request whose budget a regular expression uses; null for a name from a certificate.
/// </param>
internal delegate bool TextCondition(string text, RequestAttributes? request);

/// <summary>
/// Compiles Envoy's matchers, which routes and intentions share, into delegates. Each method throws
/// <see cref="RejectedResourceException"/> for an invalid matcher.
/// </summary>
internal static class CompiledMatchers
{
    public static Func<RequestAttributes, bool> Compile(RouteMatch? match)
    {
        var ignoresCase = match?.CaseSensitive == false;
        var path = Compile(
            match switch
            {
                { HasPrefix: true } => new StringMatcher { Prefix = match.Prefix, IgnoreCase = ignoresCase },
                { HasPath: true } => new StringMatcher { Exact = match.Path, IgnoreCase = ignoresCase },
                { SafeRegex: { } pattern } => new StringMatcher { SafeRegex = pattern },
                _ => throw new RejectedResourceException("a route has no path"),
            }
        );
        return All([
            request => path(request.Path, request),
            .. match.Headers.Select(static it => Compile(it)),
            .. match.QueryParameters.Select(Compile),
        ]);
    }

    /// <summary>By default, a missing header fails every condition on its value, even an inverted one.</summary>
    /// <param name="header">The condition.</param>
    /// <param name="denies">
    /// For an intention, whether the condition counts against the request. The result then errs towards a denial if the
    /// header has several values. Null for a route.
    /// </param>
    public static Func<RequestAttributes, bool> Compile(HeaderMatcher header, bool? denies = null)
    {
        var (name, inverts) = (header.Name.ToLowerInvariant(), header.InvertMatch);
        if (header.HeaderMatchSpecifierCase is HeaderCase.PresentMatch or HeaderCase.None)
        {
            var wantsIt = (header.PresentMatch || !header.HasPresentMatch) != inverts;
            return request => request.Header(name) is not null == wantsIt;
        }

        var matches = Compile(
            header.HeaderMatchSpecifierCase switch
            {
                HeaderCase.ExactMatch when header.ExactMatch.Length == 0 => new StringMatcher { Prefix = "" },
                HeaderCase.ExactMatch => new StringMatcher { Exact = header.ExactMatch },
                HeaderCase.PrefixMatch => new StringMatcher { Prefix = header.PrefixMatch },
                HeaderCase.SuffixMatch => new StringMatcher { Suffix = header.SuffixMatch },
                HeaderCase.ContainsMatch => new StringMatcher { Contains = header.ContainsMatch },
                HeaderCase.SafeRegexMatch => new StringMatcher { SafeRegex = header.SafeRegexMatch },
                _ => header.StringMatch,
            }
        );
        if (denies == !inverts)
        {
            matches = IncludeElements(matches, name == "cookie" ? ';' : ',');
        }
        else if (denies == true && name != "cookie")
        {
            matches = RequireEachValue(matches);
        }
        else if (denies == false)
        {
            matches = KeepJoinedUnlessEachMatches(matches, name);
        }

        var missing = header.TreatMissingHeaderAsEmpty ? "" : null;
        return request => (request.Header(name) ?? missing) is { } value && matches(value, request) != inverts;
    }

    /// <summary>A regular expression must match the whole text.</summary>
    public static TextCondition Compile(StringMatcher? matcher)
    {
        var comparison = matcher?.IgnoreCase == true ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        switch (matcher?.MatchPatternCase)
        {
            case TextCase.Exact:
                return (text, _) => text.Equals(matcher.Exact, comparison);
            case TextCase.Prefix:
                return (text, _) => text.StartsWith(matcher.Prefix, comparison);
            case TextCase.Suffix:
                return (text, _) => text.EndsWith(matcher.Suffix, comparison);
            case TextCase.Contains:
                return (text, _) => text.Contains(matcher.Contains, comparison);
            case TextCase.SafeRegex:
                // Validate the pattern by itself first. Inside the added parentheses, `a)|(b` would be valid.
                CompilePattern(matcher.SafeRegex.Regex);
                var whole = CompilePattern($"^(?:{matcher.SafeRegex.Regex})$");
                return (text, request) => request is null ? whole.IsMatch(text) : whole.IsMatch(text, request.Steps);
            default:
                throw new RejectedResourceException("a string matcher is empty");
        }
    }

    /// <summary>Compiles a pattern in RE2 syntax, which matches in linear time.</summary>
    public static GoPattern CompilePattern(string regex) =>
        GoPattern.TryRead(regex, out var pattern, out var fault) ? pattern : throw new RejectedResourceException(fault);

    public static Func<RequestAttributes, bool> All(Func<RequestAttributes, bool>[] conditions) =>
        Until(conditions, decisive: false);

    public static Func<RequestAttributes, bool> Any(Func<RequestAttributes, bool>[] conditions) =>
        Until(conditions, decisive: true);

    /// <summary>
    /// Each proxy joins the values of a repeated header with a comma alone. A comma before a space does not split the
    /// text, because one legitimate value, such as a user agent, can contain it.
    /// </summary>
    private static TextCondition RequireEachValue(TextCondition matches) =>
        (text, request) =>
        {
            var start = 0;
            for (var at = 0; at < text.Length; at++)
            {
                if (text[at] == ',' && !text.AsSpan(at + 1).StartsWith(' '))
                {
                    if (!matches(text[start..at], request))
                    {
                        return false;
                    }

                    start = at + 1;
                }
            }

            return matches(text[start..], request) && (start == 0 || matches(text, request));
        };

    /// <summary>
    /// If only the joined form of a repeated header is allowed, the application receives that form. It could otherwise
    /// read a single value that the condition does not allow.
    /// </summary>
    private static TextCondition KeepJoinedUnlessEachMatches(TextCondition matches, string name) =>
        (text, request) =>
        {
            var isMatch = matches(text, request);
            if (
                isMatch
                && request?.RepeatedHeaders is { } repeated
                && !EachMatches(repeated.GetValueOrDefault(name), request)
            )
            {
                repeated.Remove(name);
            }

            return isMatch;

            bool EachMatches(StringValues values, RequestAttributes owner) =>
                values.All(it => matches(RequestAttributes.DecodeText(HeaderSyntax.Trim(it)), owner));
        };

    /// <summary>The proxy has joined the values of a repeated header, and the application may split them again.</summary>
    private static TextCondition IncludeElements(TextCondition matches, char separator) =>
        (text, request) =>
        {
            foreach (var element in text.AsSpan().Split(separator))
            {
                if (text[element] is var part && part.Length < text.Length && matches(part.Trim(' ', '\t'), request))
                {
                    return true;
                }
            }

            return matches(text, request);
        };

    private static Func<RequestAttributes, bool> Until(Func<RequestAttributes, bool>[] conditions, bool decisive) =>
        conditions is [var only]
            ? only
            : request =>
            {
                foreach (var holds in conditions)
                {
                    if (holds(request) == decisive)
                    {
                        return decisive;
                    }
                }

                return !decisive;
            };

    private static Func<RequestAttributes, bool> Compile(QueryParameterMatcher parameter)
    {
        var matches = parameter.StringMatch is { } text ? Compile(text) : static (_, _) => true;
        return request => request.Parameter(parameter.Name) is { } value && matches(value, request);
    }
}
