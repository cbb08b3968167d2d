using System.Globalization;

namespace Praetor.Foundation.Ids;

/// <summary>
/// Identifies one Raft cluster, from its bootstrap to its loss. The text has 32 hexadecimal digits. The first 12 are
/// the time at which the cluster began, in Unix milliseconds. See docs/decisions/0022-a-raft-cluster-id.md.
/// </summary>
public sealed record RaftClusterId
{
    /// <summary>The number of characters of an ID.</summary>
    public const int Length = 32;

    private const int TimeLength = 12;

    private RaftClusterId(string text) => Text = text;

    public string Text { get; }

    /// <summary>False if the time is zero. Such a cluster counts as older than every cluster with a known age.</summary>
    public bool HasKnownAge => Text.AsSpan(0, TimeLength).ContainsAnyExcept('0');

    /// <summary>Creates the ID of a cluster that began at the given time. The default time means an unknown age.</summary>
    public static RaftClusterId Create(DateTimeOffset began, Random random) =>
        new(
            Math.Max(0, began.ToUnixTimeMilliseconds()).ToString("x12", CultureInfo.InvariantCulture)
                + random.GetHexString(Length - TimeLength, lowercase: true)
        );

    /// <summary>Returns null if the text is not an ID.</summary>
    public static RaftClusterId? Parse(string text) =>
        text.Length == Length && text.All(char.IsAsciiHexDigitLower) ? new(text) : null;

    /// <summary>Whether both IDs are known, and belong to different clusters.</summary>
    public static bool AreDifferent(RaftClusterId? one, RaftClusterId? other) =>
        one is not null && other is not null && one != other;

    /// <summary>Whether this cluster began before the other one, by the clocks of their leaders.</summary>
    public bool IsOlderThan(RaftClusterId other) => string.CompareOrdinal(Text, 0, other.Text, 0, TimeLength) < 0;

    public override string ToString() => Text;
}
