namespace Praetor.Gossip.Swim;

/// <summary>
/// The time that a suspected node has to refute the suspicion (Lifeguard, section 4.2). It starts long and shrinks with
/// each confirmation from another node, so that one slow accuser does little harm.
/// </summary>
internal sealed class Suspicion
{
    private readonly TimeSpan _began;
    private readonly TimeSpan _min;
    private readonly TimeSpan _max;
    private readonly int _expected;

    // At most the expected confirmations and the first accuser: SuspicionMultiplier - 1.
    private readonly List<string> _accusers;

    public Suspicion(string accuser, int expected, TimeSpan min, TimeSpan max, TimeSpan now)
    {
        (_accusers, _expected, _min, _max, _began) = ([accuser], expected, min, max, now);
        Deadline = _began + SwimFormulas.SuspicionLength(0, expected, min, max);
    }

    /// <summary>When the node is declared dead unless it refutes the suspicion.</summary>
    public TimeSpan Deadline { get; private set; }

    /// <summary>How many others have confirmed.</summary>
    public int Confirmations => _accusers.Count - 1;

    /// <summary>Whether as many have confirmed as were expected in a pool of this size.</summary>
    public bool IsConfirmed => Confirmations >= _expected;

    /// <summary>
    /// Counts a confirmation. Returns false if the accuser was already counted or no more confirmations are needed.
    /// </summary>
    public bool Confirm(string accuser)
    {
        if (IsConfirmed || _accusers.Contains(accuser))
        {
            return false;
        }

        _accusers.Add(accuser);
        Deadline = _began + SwimFormulas.SuspicionLength(Confirmations, _expected, _min, _max);
        return true;
    }
}
