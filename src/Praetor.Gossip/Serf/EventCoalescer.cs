namespace Praetor.Gossip.Serf;

/// <summary>
/// Delays events for a while, so that their reader gets the outcome of a burst and not each step of it: of a member's
/// changes the last, of events that coalesce the last of each name. Delayed events are released when nothing new has
/// come for the quiet time, or at the latest at the end of the period. Serf's agents do this; Consul's do not.
/// </summary>
/// <param name="period">The longest delay of an event; zero disables coalescing.</param>
/// <param name="quiet">How long nothing new must have come; at most the period.</param>
internal sealed class EventCoalescer(TimeSpan period, TimeSpan quiet)
{
    // In the order of names, so that every simulation run releases them in the same order. At most one for each member.
    private readonly SortedDictionary<string, SerfEvent.Member> _members = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, MemberChange> _delivered = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, List<SerfEvent.User>> _users = new(StringComparer.Ordinal);
    private TimeSpan _endsAt = TimeSpan.MaxValue;
    private TimeSpan _quietAt = TimeSpan.MaxValue;

    /// <summary>When what is held goes on.</summary>
    public TimeSpan NextDeadline => _endsAt < _quietAt ? _endsAt : _quietAt;

    /// <summary>Takes events that may be held out of the list, and adds those whose time has come.</summary>
    public void Pass(List<SerfEvent> events, TimeSpan now)
    {
        if (period <= TimeSpan.Zero)
        {
            return;
        }

        if (events.RemoveAll(TryHold) > 0)
        {
            _quietAt = now + quiet;
            _endsAt = _endsAt == TimeSpan.MaxValue ? now + period : _endsAt;
        }

        if (now >= NextDeadline)
        {
            LetGo(events);
        }
    }

    private bool TryHold(SerfEvent happened)
    {
        switch (happened)
        {
            case SerfEvent.Member member:
                _members[member.Who.Name] = member;
                return true;
            case SerfEvent.User { Coalesces: true } user:
                Hold(user);
                return true;
            default:
                return false;
        }
    }

    private void Hold(SerfEvent.User user)
    {
        if (!_users.TryGetValue(user.Name, out var held) || held[0].Time < user.Time)
        {
            _users[user.Name] = [user];
        }
        else if (held[0].Time == user.Time)
        {
            // The two have the same Lamport time, so neither is known to be later.
            held.Add(user);
        }
    }

    private void LetGo(List<SerfEvent> events)
    {
        foreach (var (name, member) in _members)
        {
            // It failed and came back within the period: for the reader nothing has changed.
            if (
                member.Change == MemberChange.Updated
                || !_delivered.TryGetValue(name, out var before)
                || before != member.Change
            )
            {
                events.Add(member);
            }

            Remember(name, member.Change);
        }

        events.AddRange(_users.Values.SelectMany(static held => held));
        _members.Clear();
        _users.Clear();
        (_endsAt, _quietAt) = (TimeSpan.MaxValue, TimeSpan.MaxValue);
    }

    private void Remember(string name, MemberChange change)
    {
        if (change == MemberChange.Reaped)
        {
            _delivered.Remove(name);
        }
        else if (change != MemberChange.Updated)
        {
            _delivered[name] = change;
        }
    }
}
