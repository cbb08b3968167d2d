namespace Praetor.Gossip.Serf;

/// <summary>
/// Delays events so that the reader gets only the outcome of a burst: the last change of each member, and the latest
/// coalescing user events of each name. Events are released after the quiet time, or at the end of the period at the
/// latest. Serf agents coalesce events, but Consul agents do not.
/// </summary>
/// <param name="period">The longest delay of an event; zero disables coalescing.</param>
/// <param name="quiet">The time without new events after which events are released. At most the period.</param>
internal sealed class EventCoalescer(TimeSpan period, TimeSpan quiet)
{
    // In the order of names, so that every simulation run releases them in the same order. At most one for each member.
    private readonly SortedDictionary<string, SerfEvent.Member> _members = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, MemberChange> _delivered = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, List<SerfEvent.User>> _users = new(StringComparer.Ordinal);
    private TimeSpan _endsAt = TimeSpan.MaxValue;
    private TimeSpan _quietAt = TimeSpan.MaxValue;

    /// <summary>When the delayed events are due to be released.</summary>
    public TimeSpan NextDeadline => _endsAt < _quietAt ? _endsAt : _quietAt;

    /// <summary>
    /// Removes the events that can be coalesced from the list, and appends the delayed events if they are due.
    /// </summary>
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
            // Skip a change that the reader already knows, for example when a member failed and rejoined within the
            // period.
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
