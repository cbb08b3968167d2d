namespace Praetor.Foundation.Ids;

/// <summary>
/// Identifies one Raft cluster, from its bootstrap to its loss. The text has 32 random hexadecimal digits. See
/// docs/decisions/0022-a-raft-cluster-id.md.
/// </summary>
public sealed record RaftClusterId
{
    /// <summary>The number of characters of an ID.</summary>
    public const int Length = 32;

    private RaftClusterId(string text) => Text = text;

    public string Text { get; }

    /// <summary>Creates the ID of a new cluster.</summary>
    public static RaftClusterId Create(Random random) => new(random.GetHexString(Length, lowercase: true));

    /// <summary>Returns null if the text is not an ID.</summary>
    public static RaftClusterId? Parse(string text) =>
        text.Length == Length && text.All(char.IsAsciiHexDigitLower) ? new(text) : null;

    /// <summary>Whether both IDs are known, and belong to different clusters.</summary>
    public static bool AreDifferent(RaftClusterId? one, RaftClusterId? other) =>
        one is not null && other is not null && one != other;

    public override string ToString() => Text;
}
