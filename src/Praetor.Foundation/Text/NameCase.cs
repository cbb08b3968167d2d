using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace Praetor.Foundation.Text;

/// <summary>
/// The only case-insensitive comparison for the names of nodes, services, checks, tags, peers and queries, and for
/// record IDs. It matches Go's <c>strings.ToLower</c> in Consul 1.16, which Consul's state store uses to find records.
/// </summary>
/// <remarks>
/// <c>OrdinalIgnoreCase</c> compares in upper case, so it treats the Kelvin sign (U+212A) and <c>k</c> as different. An
/// ACL check that used it could authorize a different record than the state store changes.
/// </remarks>
public static class NameCase
{
    /// <summary>For sets and dictionaries of names.</summary>
    public static IEqualityComparer<string?> Comparer { get; } = new ByLowerCase();

    /// <summary>The form that all spellings of a name have in common.</summary>
    public static string Lower(string name) =>
        Ascii.IsValid(name) ? name.ToLowerInvariant() : string.Create(name.Length, name, WriteLower);

    /// <summary>Whether two names are equal, ignoring case. Does not allocate.</summary>
    public static bool Same(string? left, string? right)
    {
        if (left == right || left is null || right is null || left.Length != right.Length)
        {
            return left == right;
        }

        var others = right.EnumerateRunes();
        foreach (var rune in left.EnumerateRunes())
        {
            if (!others.MoveNext() || (rune != others.Current && Lower(rune) != Lower(others.Current)))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Whether two spellings of one name are also equal under Unicode's simple case folding. Only the capital I with a
    /// dot (U+0130) makes a difference: its lower case is <c>i</c>, but it folds to no other letter.
    /// </summary>
    public static bool SameWhenFolded(string left, string right) =>
        Same(left, right) && left.Zip(right).All(static it => (it.First == '\u0130') == (it.Second == '\u0130'));

    // Both cases of a letter have the same length in UTF-16.
    private static void WriteLower(Span<char> lower, string name)
    {
        foreach (var rune in name.EnumerateRunes())
        {
            lower = lower[Lower(rune).EncodeToUtf16(lower)..];
        }
    }

    private static Rune Lower(Rune rune) =>
        rune.Value switch
        {
            // .NET leaves the capital I with a dot as it is.
            0x130 => new Rune('i'),
            // Capitals that are newer than Unicode 13, which Consul 1.16 has. All servers of a cluster must find the
            // same record.
            0x1c89 or 0x2c2f or 0xa7c0 or (>= 0xa7cb and <= 0xa7dc) => rune,
            (>= 0x10570 and <= 0x10595) or (>= 0x10d50 and <= 0x10d65) => rune,
            _ => Rune.ToLowerInvariant(rune),
        };

    private sealed class ByLowerCase : IEqualityComparer<string?>
    {
        public bool Equals(string? x, string? y) => Same(x, y);

        public int GetHashCode([DisallowNull] string? name) => Lower(name).GetHashCode(StringComparison.Ordinal);
    }
}
