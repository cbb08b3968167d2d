namespace Praetor.Gossip.Pool;

/// <summary>The result of a join.</summary>
/// <param name="Joined">How many nodes were reached.</param>
/// <param name="Errors">The errors of the other nodes, with memberlist's text.</param>
public sealed record JoinResult(int Joined, IReadOnlyList<string> Errors)
{
    /// <summary>Whether a node has responded with a message that no key of this node decrypts.</summary>
    public bool LacksKey =>
        Errors.Any(static it => it.Contains(Wire.GossipFormatException.NoKey, StringComparison.Ordinal));
}
