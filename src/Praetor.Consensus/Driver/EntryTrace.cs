using Praetor.Foundation.Diagnostics;

namespace Praetor.Consensus.Driver;

/// <summary>
/// Records when the leader accepted, stored, committed and applied the entry of a traced request. Each timestamp is
/// written by one loop. The request creates the spans at the end, because a span belongs to the async flow that began
/// it.
/// </summary>
internal sealed class EntryTrace(TimeProvider time)
{
    // UTC ticks, or 0 until the event has happened.
    private long _accepted;
    private long _durable;
    private long _committed;
    private long _applied;

    public void Accepted() => Note(ref _accepted);

    public void Durable() => Note(ref _durable);

    public void Committed() => Note(ref _committed);

    public void Applied() => Note(ref _applied);

    /// <summary>
    /// Adds the spans to the current request. The first two begin together: the leader writes an entry to its disk
    /// while the followers do. The first is missing if a majority had the entry before the leader's disk did.
    /// </summary>
    public void Report()
    {
        Add("raft.append", ref _accepted, ref _durable);
        Add("raft.commit", ref _accepted, ref _committed);
        Add("raft.apply", ref _committed, ref _applied);
    }

    private void Note(ref long ticks) => Volatile.Write(ref ticks, time.GetUtcNow().UtcTicks);

    private static void Add(string name, ref long began, ref long ended)
    {
        if ((Volatile.Read(ref began), Volatile.Read(ref ended)) is var (from, to) && to != 0)
        {
            Spans.Add(name, new DateTimeOffset(from, TimeSpan.Zero), new DateTimeOffset(to, TimeSpan.Zero));
        }
    }
}
