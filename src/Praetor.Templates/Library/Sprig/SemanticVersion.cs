using System.Text.RegularExpressions;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// A version of https://semver.org, which may begin with <c>v</c> and lack its minor and patch numbers.
/// </summary>
internal sealed partial record SemanticVersion(
    ulong Major,
    ulong Minor,
    ulong Patch,
    string Prerelease = "",
    string Metadata = ""
)
{
    /// <summary>The text that was read.</summary>
    public string Original { get; init; } = "";

    private ulong[] Numbers => [Major, Minor, Patch];

    /// <exception cref="TemplateException">The text is not a valid version.</exception>
    public static SemanticVersion Read(string text)
    {
        if (Form().Match(text) is not { Success: true, Groups: var parts })
        {
            throw new TemplateException("Invalid Semantic Version");
        }

        return parts[4].Value.Split('.').Any(static it => it is ['0', _, ..] && it.All(char.IsAsciiDigit))
            ? throw new TemplateException("Version segment starts with 0")
            : new(
                ParseNumber(parts[1].Value),
                ParseNumber(parts[2].Value),
                ParseNumber(parts[3].Value),
                parts[4].Value,
                parts[5].Value
            )
            {
                Original = text,
            };
    }

    /// <summary>Compares by precedence, and returns -1, 0 or 1. Build metadata is ignored.</summary>
    public int Compare(SemanticVersion other)
    {
        if (CompareNumbers(other, 3) is not 0 and var order)
        {
            return order;
        }

        if (Prerelease.Length == 0 || other.Prerelease.Length == 0)
        {
            return Math.Sign(other.Prerelease.Length - Prerelease.Length);
        }

        return Math.Sign(
            Prerelease
                .Split('.')
                .AsSpan()
                .SequenceCompareTo(other.Prerelease.Split('.'), Comparer<string>.Create(CompareIdentifiers))
        );
    }

    /// <summary>Compares the first <paramref name="count"/> of major, minor and patch. Returns -1, 0 or 1.</summary>
    public int CompareNumbers(SemanticVersion other, int count) =>
        Math.Sign(Numbers.AsSpan(0, count).SequenceCompareTo(other.Numbers.AsSpan(0, count)));

    public override string ToString() =>
        $"{Major}.{Minor}.{Patch}{(Prerelease.Length > 0 ? "-" : "")}{Prerelease}{(Metadata.Length > 0 ? "+" : "")}{Metadata}";

    private static ulong ParseNumber(string digits) =>
        GoNumber.ParseUnsigned(digits, 10, out var number) == GoNumberFault.Range
            ? throw new TemplateException(
                $"Error parsing version segment: {GoNumber.Describe("ParseUint", digits, GoNumberFault.Range)}"
            )
            : number;

    private static int CompareIdentifiers(string left, string right) =>
        (left.All(char.IsAsciiDigit), right.All(char.IsAsciiDigit)) switch
        {
            (true, true) when left.Length != right.Length => left.Length - right.Length,
            (true, false) => -1,
            (false, true) => 1,
            _ => string.CompareOrdinal(left, right),
        };

    [GeneratedRegex(
        @"^v?([0-9]+)(?:\.([0-9]+))?(?:\.([0-9]+))?(?:-([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?(?:\+([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?\z"
    )]
    private static partial Regex Form();
}
