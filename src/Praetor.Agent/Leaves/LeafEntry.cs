using Praetor.Foundation.Loops;

namespace Praetor.Agent.Leaves;

/// <summary>The entry for one certificate in <see cref="LeafCache"/>, whose lock guards it.</summary>
internal sealed class LeafEntry
{
    /// <summary>Held during a signing request, so that concurrent callers get the same certificate.</summary>
    public AsyncSlots Signing { get; } = new(1);

    /// <summary>One signal for each caller that waits; set when the leaf or the roots change.</summary>
    public List<TaskCompletionSource> Waiters { get; } = [];

    /// <summary>Null until a server has signed the first certificate.</summary>
    public Leaf? Leaf { get; set; }

    /// <summary>How many requests use it now. It is not dropped while there are any.</summary>
    public int Users { get; set; }

    /// <summary>When the last request ended, as a timestamp.</summary>
    public long LastUse { get; set; }

    public void Wake() => Waiters.ForEach(static waiter => waiter.TrySetResult());
}
