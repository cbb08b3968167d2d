using System.Text.RegularExpressions;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// The constraints of https://masterminds.github.io/sprig/semver.html, such as <c>&gt;=1.2, &lt;2 || 3.x</c>.
/// </summary>
internal static partial class VersionRange
{
    // Constraints that people write have a few dozen characters. The bound keeps the backtracking of the expressions
    // below short.
    private const int LengthMax = 1024;

    private const string Version = @"v?[0-9xX*]+(\.[0-9xX*]+){0,2}([-+][0-9A-Za-z.+-]+)?";

    /// <exception cref="TemplateException">The range or the version is malformed.</exception>
    public static bool Contains(string range, string version)
    {
        if (range.Length > LengthMax)
        {
            throw new TemplateException($"exceeded maximum length of a constraint ({LengthMax})");
        }

        Bound[][] alternatives = [.. Span().Replace(range, ">= ${low}, <= ${high} ").Split("||").Select(ParseBounds)];
        var given = SemanticVersion.Read(version);
        return alternatives.Any(bounds => bounds.All(bound => bound.Admits(given)));
    }

    private static Bound[] ParseBounds(string text) =>
        Bounds().Match(text) is { Success: true, Groups: var parts }
            ?
            [
                .. parts["sign"]
                    .Captures.Zip(
                        parts["version"].Captures,
                        static (sign, version) => ParseBound(sign.Value, version.Value)
                    ),
            ]
            : throw new TemplateException($"improper constraint: {text}");

    private static Bound ParseBound(string sign, string text)
    {
        var end = text.AsSpan().IndexOfAny('-', '+') is >= 0 and var suffix ? suffix : text.Length;
        string[] numbers =
        [
            .. text[..end].TrimStart('v').Split('.').TakeWhile(static it => it is not ("x" or "X" or "*")),
        ];
        return new Bound(
            sign,
            SemanticVersion.Read(string.Join('.', numbers.DefaultIfEmpty("0")) + text[end..]),
            numbers.Length
        );
    }

    [GeneratedRegex(@"(?<low>" + Version + @")\s+-\s+(?<high>" + Version + ")", RegexOptions.ExplicitCapture)]
    private static partial Regex Span();

    [GeneratedRegex(
        @"^\s*(?>(?<sign>!=|>=|=>|<=|=<|~>|[=><~^]|)\s*(?<version>" + Version + @")\s*(,\s*(?!\z))?)+\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Bounds();

    /// <param name="Sign">The operator; empty for equality.</param>
    /// <param name="Limit">The version to compare with. Omitted numbers are zero.</param>
    /// <param name="Given">How many of major, minor and patch are specified before any wildcard.</param>
    private sealed record Bound(string Sign, SemanticVersion Limit, int Given)
    {
        public bool Admits(SemanticVersion version)
        {
            // A prerelease satisfies only a bound that names a prerelease, or "!=" with a complete version.
            if (version.Prerelease.Length > 0 && Limit.Prerelease.Length == 0 && (Sign, Given) != ("!=", 3))
            {
                return false;
            }

            var order = version.Compare(Limit);
            var orderOfGiven = Given is 0 or 3 ? order : version.CompareNumbers(Limit, Given);
            return Sign switch
            {
                "!=" => orderOfGiven != 0,
                ">" => orderOfGiven > 0,
                "<" => order < 0,
                ">=" or "=>" => order >= 0,
                "<=" or "=<" => (Given == 0 ? version.CompareNumbers(Limit, 2) : orderOfGiven) <= 0,
                "" or "=" when Given == 3 => order == 0,
                _ => order >= 0 && version.CompareNumbers(Limit, FixedNumbers()) == 0,
            };
        }

        /// <summary>
        /// Returns how many leading numbers must equal those of the limit. A caret fixes the numbers up to the first
        /// nonzero one. Other operators fix at most major and minor.
        /// </summary>
        private int FixedNumbers()
        {
            if (Sign != "^")
            {
                return (Given == 3 && Limit is { Major: 0, Minor: 0, Patch: 0 } ? 0 : Math.Min(Given, 2));
            }

            if (Limit.Major > 0 || Given == 1)
            {
                return 1;
            }

            if (Limit.Minor > 0 || Given == 2)
            {
                return 2;
            }

            return 3;
        }
    }
}
