using System.Globalization;
using System.Text;

namespace Praetor.Foundation.Text;

/// <summary>
/// Provides case folding and the named character classes of RE2: https://github.com/google/re2/wiki/Syntax.
/// </summary>
internal static class RuneClasses
{
    /// <summary>An upper bound for the code points of cased letters, with room for future Unicode versions.</summary>
    private const int CasedMax = 0x1ffff;

    private static readonly Dictionary<string, RuneSet> Posix = new(StringComparer.Ordinal)
    {
        ["alnum"] = RuneSet.Create([('0', '9'), ('A', 'Z'), ('a', 'z')]),
        ["alpha"] = RuneSet.Create([('A', 'Z'), ('a', 'z')]),
        ["ascii"] = RuneSet.Create([(0, 0x7f)]),
        ["blank"] = RuneSet.Create([('\t', '\t'), (' ', ' ')]),
        ["cntrl"] = RuneSet.Create([(0, 0x1f), (0x7f, 0x7f)]),
        ["digit"] = RuneSet.Create([('0', '9')]),
        ["graph"] = RuneSet.Create([('!', '~')]),
        ["lower"] = RuneSet.Create([('a', 'z')]),
        ["print"] = RuneSet.Create([(' ', '~')]),
        ["punct"] = RuneSet.Create([('!', '/'), (':', '@'), ('[', '`'), ('{', '~')]),
        ["space"] = RuneSet.Create([('\t', '\r'), (' ', ' ')]),
        ["upper"] = RuneSet.Create([('A', 'Z')]),
        ["word"] = RuneSet.Create([('0', '9'), ('A', 'Z'), ('_', '_'), ('a', 'z')]),
        ["xdigit"] = RuneSet.Create([('0', '9'), ('A', 'F'), ('a', 'f')]),
    };

    // Unlike [:space:], \s has no vertical tab.
    private static readonly RuneSet PerlSpace = RuneSet.Create([('\t', '\n'), ('\f', '\r'), (' ', ' ')]);

    private static readonly Lazy<Dictionary<string, RuneSet>> Categories = new(ReadCategories);

    private static readonly Lazy<Dictionary<int, int[]>> Cases = new(ReadCases);

    /// <summary>Returns the class <c>[:name:]</c>, or null if it is unknown.</summary>
    public static RuneSet? FindPosix(string name) => Posix.GetValueOrDefault(name);

    /// <summary>Returns the class <c>\d</c>, <c>\s</c> or <c>\w</c>, or null for another letter.</summary>
    public static RuneSet? FindPerl(char letter) =>
        letter switch
        {
            'd' => Posix["digit"],
            's' => PerlSpace,
            'w' => Posix["word"],
            _ => null,
        };

    /// <summary>Returns the Unicode category or category group <c>\p{name}</c>, or null if it is unknown.</summary>
    public static RuneSet? FindUnicode(string name) => Categories.Value.GetValueOrDefault(name);

    /// <summary>The set with every letter in all its cases.</summary>
    public static RuneSet Folded(RuneSet set)
    {
        // Iterate over the smaller collection: the members of the set, or all cased letters.
        var cases = Cases.Value;
        var others =
            WorkToFold(set) == cases.Count
                ? cases.Where(entry => set.Contains(entry.Key)).SelectMany(static entry => entry.Value)
                : set
                    .Ranges.SelectMany(static range => Enumerable.Range(range.First, range.Last - range.First + 1))
                    .SelectMany(rune => cases.GetValueOrDefault(rune, []));
        return RuneSet.Create(set.Ranges.Concat(others.Select(static rune => (rune, rune))));
    }

    /// <summary>How many characters <see cref="Folded"/> looks at.</summary>
    public static int WorkToFold(RuneSet set) =>
        Math.Min(set.Ranges.Sum(static range => range.Last - range.First + 1), Cases.Value.Count);

    private static Dictionary<string, RuneSet> ReadCategories()
    {
        var ranges = new Dictionary<string, List<(int First, int Last)>>(StringComparer.Ordinal);
        var first = 0;
        for (var rune = 1; rune <= RuneSet.LastRune + 1; rune++)
        {
            var category = CharUnicodeInfo.GetUnicodeCategory(first);
            if (rune <= RuneSet.LastRune && CharUnicodeInfo.GetUnicodeCategory(rune) == category)
            {
                continue;
            }

            if (GetName(category) is { } name)
            {
                ranges.TryAdd(name, []);
                ranges.TryAdd(name[..1], []);
                ranges[name].Add((first, rune - 1));
                ranges[name[..1]].Add((first, rune - 1));
            }

            first = rune;
        }

        ranges["Any"] = [(0, RuneSet.LastRune)];
        return ranges.ToDictionary(static it => it.Key, static it => RuneSet.Create(it.Value), StringComparer.Ordinal);
    }

    /// <summary>Returns null for unassigned code points, which have no category in Go.</summary>
    private static string? GetName(UnicodeCategory category) =>
        category switch
        {
            UnicodeCategory.UppercaseLetter => "Lu",
            UnicodeCategory.LowercaseLetter => "Ll",
            UnicodeCategory.TitlecaseLetter => "Lt",
            UnicodeCategory.ModifierLetter => "Lm",
            UnicodeCategory.OtherLetter => "Lo",
            UnicodeCategory.NonSpacingMark => "Mn",
            UnicodeCategory.SpacingCombiningMark => "Mc",
            UnicodeCategory.EnclosingMark => "Me",
            UnicodeCategory.DecimalDigitNumber => "Nd",
            UnicodeCategory.LetterNumber => "Nl",
            UnicodeCategory.OtherNumber => "No",
            UnicodeCategory.SpaceSeparator => "Zs",
            UnicodeCategory.LineSeparator => "Zl",
            UnicodeCategory.ParagraphSeparator => "Zp",
            UnicodeCategory.Control => "Cc",
            UnicodeCategory.Format => "Cf",
            UnicodeCategory.Surrogate => "Cs",
            UnicodeCategory.PrivateUse => "Co",
            UnicodeCategory.ConnectorPunctuation => "Pc",
            UnicodeCategory.DashPunctuation => "Pd",
            UnicodeCategory.OpenPunctuation => "Ps",
            UnicodeCategory.ClosePunctuation => "Pe",
            UnicodeCategory.InitialQuotePunctuation => "Pi",
            UnicodeCategory.FinalQuotePunctuation => "Pf",
            UnicodeCategory.OtherPunctuation => "Po",
            UnicodeCategory.MathSymbol => "Sm",
            UnicodeCategory.CurrencySymbol => "Sc",
            UnicodeCategory.ModifierSymbol => "Sk",
            UnicodeCategory.OtherSymbol => "So",
            _ => null,
        };

    /// <summary>Maps each cased letter to all of its case variants.</summary>
    private static Dictionary<int, int[]> ReadCases() =>
        Enumerable
            .Range(0, CasedMax + 1)
            .Where(Rune.IsValid)
            .GroupBy(FoldCase)
            .Select(static same => same.ToArray())
            .Where(static same => same.Length > 1)
            .SelectMany(static same => same.Select(rune => (Rune: rune, Same: same)))
            .ToDictionary(static it => it.Rune, static it => it.Same);

    // Converts to upper case first, so that both lower-case sigmas give the same result.
    private static int FoldCase(int rune) =>
        rune switch
        {
            // Go folds the long s and the Kelvin sign to ASCII letters, but .NET does not.
            0x17f => 's',
            0x212a => 'k',
            _ => Rune.ToLowerInvariant(Rune.ToUpperInvariant(new Rune(rune))).Value,
        };
}
