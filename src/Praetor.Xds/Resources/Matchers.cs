using Envoy.Config.Route.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Resources;

/// <summary>The conditions on requests that routes and intentions share.</summary>
internal static class Matchers
{
    /// <summary>Wraps a generated regular expression, which is known to be valid.</summary>
    public static RegexMatcher Pattern(string regex) => new() { GoogleRe2 = new(), Regex = regex };

    /// <summary>
    /// Validates and wraps a user's regular expression. An invalid expression would make Envoy reject the whole
    /// response.
    /// </summary>
    /// <exception cref="RenderException">The expression is invalid, or parsing it exceeds the budget.</exception>
    public static RegexMatcher UsersPattern(string regex, RenderBudget budget)
    {
        if (!GoPattern.TryRead(regex, out _, out var fault, out var work))
        {
            // The error may quote the whole expression.
            budget.Spend(work + regex.Length);
            throw new RenderException(fault);
        }

        budget.Charge(work);
        return Pattern(regex);
    }

    /// <summary>Escapes the metacharacters of regular expressions, like Go's <c>regexp.QuoteMeta</c>.</summary>
    public static string Quoted(string text) =>
        string.Concat(
            text.Select(static c => @"\.+*?()|[]{}^$".Contains(c, StringComparison.Ordinal) ? $"\\{c}" : $"{c}")
        );

    /// <summary>Returns a matcher for each header in order, followed by one matcher for the HTTP methods.</summary>
    public static IEnumerable<HeaderMatcher> BuildHeaders(
        IReadOnlyList<HeaderMatch>? headers,
        IReadOnlyList<string>? methods,
        RenderBudget budget
    )
    {
        foreach (var header in headers ?? [])
        {
            yield return BuildHeader(header, budget);
        }

        if (methods is { Count: > 0 })
        {
            yield return new HeaderMatcher
            {
                Name = ":method",
                SafeRegexMatch = Pattern(string.Join('|', methods.Select(Quoted))),
            };
        }
    }

    /// <summary>Uses Envoy's older fields where possible, as Consul 1.16 does.</summary>
    private static HeaderMatcher BuildHeader(HeaderMatch header, RenderBudget budget)
    {
        HeaderMatcher matcher = header switch
        {
            { Regex.Length: > 0 } => new() { SafeRegexMatch = UsersPattern(header.Regex, budget) },
            { Present: false, IgnoreCase: true } or { Contains.Length: > 0 } => new()
            {
                StringMatch = BuildTextMatcher(header),
            },
            { Exact.Length: > 0 } => new() { ExactMatch = header.Exact },
            { Prefix.Length: > 0 } => new() { PrefixMatch = header.Prefix },
            { Suffix.Length: > 0 } => new() { SuffixMatch = header.Suffix },
            _ => new() { PresentMatch = true },
        };
        (matcher.Name, matcher.InvertMatch) = (header.Name, header.Invert);
        return matcher;
    }

    private static StringMatcher BuildTextMatcher(HeaderMatch header)
    {
        StringMatcher matcher = header switch
        {
            { Contains.Length: > 0 } => new() { Contains = header.Contains },
            { Prefix.Length: > 0 } => new() { Prefix = header.Prefix },
            { Suffix.Length: > 0 } => new() { Suffix = header.Suffix },
            _ => new() { Exact = header.Exact },
        };
        matcher.IgnoreCase = header.IgnoreCase;
        return matcher;
    }
}
