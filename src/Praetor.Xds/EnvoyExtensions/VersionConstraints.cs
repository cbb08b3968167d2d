using System.Globalization;
using Praetor.Foundation.Text;
using Praetor.Xds.Graph;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Evaluates constraints such as <c>&gt;= 1.25, &lt; 1.27</c>, as https://pkg.go.dev/github.com/hashicorp/go-version
/// describes them.
/// </summary>
internal static class VersionConstraints
{
    /// <summary>Whether a three-part release version meets all constraints. An empty string is always met.</summary>
    /// <exception cref="RenderException">A constraint is malformed.</exception>
    public static bool Hold(string constraints, Version version) =>
        constraints.Length == 0
        || constraints.Split(',').All(it => Holds(it.Trim(), [version.Major, version.Minor, version.Build]));

    private static bool Holds(string constraint, long[] version)
    {
        var operand = constraint.TrimStart('!', '=', '<', '>', '~');
        var text = operand.TrimStart().TrimStart('v');
        var digits = string.Concat(text.TakeWhile(static it => it == '.' || char.IsAsciiDigit(it)));
        var bound = Array.ConvertAll(
            digits.Split('.'),
            it => long.TryParse(it, CultureInfo.InvariantCulture, out var number) ? number : throw Malformed(constraint)
        );
        var differs = Enumerable
            .Range(0, Math.Max(bound.Length, version.Length))
            .Select(at => version.ElementAtOrDefault(at).CompareTo(bound.ElementAtOrDefault(at)))
            .Index()
            .FirstOrDefault(static it => it.Item != 0, (Index: bound.Length, Item: 0));

        // A release is newer than a prerelease with the same version number.
        var order = differs.Item == 0 && text[digits.Length..] is [not '+', ..] ? 1 : differs.Item;
        return constraint[..^operand.Length] switch
        {
            "" or "=" => order == 0,
            "!=" => order != 0,
            "<" => order < 0,
            "<=" => order <= 0,
            ">" => order > 0,
            ">=" => order >= 0,
            "~>" => order >= 0 && differs.Index >= bound.Length - 1,
            _ => throw Malformed(constraint),
        };
    }

    private static RenderException Malformed(string constraint) =>
        new($"malformed version constraint {GoQuote.Quote(constraint)}");
}
