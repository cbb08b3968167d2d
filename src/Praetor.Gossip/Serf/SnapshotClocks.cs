namespace Praetor.Gossip.Serf;

/// <summary>Writes Serf's three clocks to the snapshot, and restores them after a restart.</summary>
internal sealed class SnapshotClocks(SerfCore core)
{
    private readonly ulong[] _recorded = new ulong[3];

    /// <summary>Restores the clocks after a restart, and ignores events and queries that were seen before it.</summary>
    public void Recall(SnapshotState? remembered)
    {
        if (remembered is null)
        {
            return;
        }

        core.Clock.Witness(remembered.ToTime(SnapshotClock.Members));
        core.Events.Clock.Witness(remembered.ToTime(SnapshotClock.Events));
        core.Queries.Clock.Witness(remembered.ToTime(SnapshotClock.Queries));
        core.Events.Ignore(remembered.ToTime(SnapshotClock.Events) + 1);
        core.Queries.Ignore(remembered.ToTime(SnapshotClock.Queries) + 1);
    }

    /// <summary>Adds a line for each clock that has moved.</summary>
    public void Record(SerfEffects effects)
    {
        Record(effects, SnapshotClock.Members, core.Clock.Time);
        Record(effects, SnapshotClock.Events, core.Events.Clock.Time);
        Record(effects, SnapshotClock.Queries, core.Queries.Clock.Time);
    }

    private void Record(SerfEffects effects, SnapshotClock clock, ulong time)
    {
        // The last time that was used, not the next one; nothing is written for a clock that never moved.
        if (time - 1 > _recorded[(int)clock])
        {
            _recorded[(int)clock] = time - 1;
            effects.Snapshot.Add(new SnapshotLine.Clock(clock, time - 1));
        }
    }
}
