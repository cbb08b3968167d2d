namespace Praetor.Gossip.Swim;

/// <summary>
/// Lifeguard's local health score of this node (section 4.1): 0 is healthy. Each sign that this node itself is slow
/// adds to the score, and a slow node waits longer before it suspects others.
/// </summary>
internal sealed class Awareness(int multiplierMax)
{
    /// <summary>From 0 to one less than the largest multiplier.</summary>
    public int Score { get; private set; }

    /// <summary>Adds to the score, within its bounds.</summary>
    public void Apply(int change) => Score = Math.Clamp(Score + change, 0, Math.Max(multiplierMax, 1) - 1);

    /// <summary>The interval, multiplied by the score plus one.</summary>
    public TimeSpan Scale(TimeSpan interval) => interval * (Score + 1);
}
