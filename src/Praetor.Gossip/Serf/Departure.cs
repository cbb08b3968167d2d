using Praetor.Gossip.Swim;

namespace Praetor.Gossip.Serf;

/// <summary>
/// How a member leaves: 1. it broadcasts Serf's leave intent, so that others do not mark it as failed; 2. it broadcasts
/// memberlist's dead message about itself; 3. it keeps responding for a while, until the messages have spread. Each
/// step has a timeout.
/// </summary>
internal sealed class Departure(SerfCore core)
{
    private Step _step = Step.Here;
    private Broadcast? _intent;
    private TimeSpan _endsAt = TimeSpan.MaxValue;

    private enum Step
    {
        Here,
        BroadcastingIntent,
        BroadcastingDead,
        Staying,
        Gone,
    }

    public bool HasBegun => _step != Step.Here;

    public bool IsDone => _step == Step.Gone;

    public TimeSpan NextDeadline => _step is Step.Here or Step.Gone ? TimeSpan.MaxValue : _endsAt;

    public void Begin()
    {
        if (HasBegun)
        {
            return;
        }

        if (core.Swim.IsNameTaken || (core.Swim.IsNameUnchecked && HasOthers()))
        {
            // Leave messages carry only a name, so the pool would conclude that the other member with this name has
            // left.
            core.Effects.Snapshot.Add(new SnapshotLine.Leave());
            _step = Step.Gone;
            return;
        }

        _step = Step.BroadcastingIntent;
        _endsAt = core.Now + core.Options.BroadcastTimeout;
        var intent = new SerfMessage.Leave(core.Clock.Next(), core.Options.Name, Prune: false);
        core.Members.Intend(intent);
        core.Effects.Snapshot.Add(new SnapshotLine.Leave());
        _intent = HasOthers() ? core.Intents.Add(null, SerfCodec.Encode(intent)) : null;
        Tick();
    }

    public void Tick()
    {
        if (_step == Step.BroadcastingIntent && (_intent is null or { IsFinished: true } || core.Now >= _endsAt))
        {
            _step = Step.BroadcastingDead;
            _endsAt = core.Now + core.Options.BroadcastTimeout;
            core.StepSwim(new SwimInput.Leave());
        }

        if (_step == Step.BroadcastingDead && (core.Swim.HasLeft || core.Now >= _endsAt))
        {
            _step = Step.Staying;
            _endsAt = core.Now + (HasOthers() ? core.Options.LeavePropagateDelay : TimeSpan.Zero);
        }

        if (_step == Step.Staying && core.Now >= _endsAt)
        {
            _step = Step.Gone;
        }
    }

    private bool HasOthers() =>
        core.Members.All.Any(entry => entry.Status == MemberStatus.Alive && entry.Name != core.Options.Name);
}
