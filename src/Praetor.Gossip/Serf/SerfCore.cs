using System.Collections.Immutable;
using Praetor.Foundation;
using Praetor.Gossip.Coordinates;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>
/// Serf: members with tags, events, queries and network coordinates, on top of <see cref="SwimCore"/>, which it owns.
/// Each step turns an input into effects, without clocks, locks, awaits or I/O. The components read the current step's
/// time and effects from this object.
/// </summary>
internal sealed class SerfCore
{
    /// <summary>
    /// Events and queries are sent at least as often as in a pool of this size. With Serf's own figure, one member of
    /// thirty misses one broadcast in 3,000, and gets it with the next push/pull. Intents use Serf's figure, because a
    /// leave waits until its intent was sent.
    /// </summary>
    private const int EventNodesMin = 100;

    private readonly SerfDelegate _delegate;
    private readonly Departure _departure;
    private readonly SnapshotClocks _clocks;

    // The running joins that ignore old events. The limit on open streams bounds their number.
    private readonly HashSet<long> _ignoringJoins = [];
    private SerfEffects? _beforeFirstStep = new();
    private IReadOnlyDictionary<string, string> _tags;
    private TimeSpan _nextReap;
    private TimeSpan _nextReconnect;
    private long _lastOwnJoin;

    /// <param name="options">The configuration of this member. Its tags are not too large.</param>
    /// <param name="random">For all choices, and the phase of timers.</param>
    /// <param name="now">Monotonic time of the start.</param>
    /// <param name="remembered">The snapshot from before the restart; null if there is none.</param>
    public SerfCore(SerfOptions options, Random random, TimeSpan now, SnapshotState? remembered = null)
    {
        (Options, Random, Now, Effects) = (options, random, now, _beforeFirstStep);
        _tags = options.Tags;
        Intents = NewQueue(nodesMin: 0);
        var eventQueue = NewQueue(EventNodesMin);
        var queryQueue = NewQueue(EventNodesMin);
        Members = new MemberList(this);
        Events = new UserEvents(this, eventQueue);
        Queries = new Queries(this, queryQueue);
        Internal = new InternalQueries(this, options.Keyring);
        Coordinates = options.HasCoordinates ? new CoordinateClient(random) : null;
        _departure = new Departure(this);
        _delegate = new SerfDelegate(this, [Intents, queryQueue, eventQueue]);
        _clocks = new SnapshotClocks(this);
        _clocks.Recall(remembered);

        // Random, so that the members of a pool that restarts after a power cut do not all reconnect at the same time.
        _nextReap = now + options.ReapInterval * random.NextDouble();
        _nextReconnect = now + options.ReconnectInterval * random.NextDouble();
        Swim = new SwimCore(
            new SwimOptions
            {
                Name = options.Name,
                Address = options.Address,
                Meta = TagsCodec.Encode(options.Tags),
                Profile = options.Profile,
                PacketOverhead = options.PacketOverhead,
            },
            _delegate,
            random,
            now
        );
    }

    public SerfOptions Options { get; }

    public Random Random { get; }

    public SwimCore Swim { get; }

    public MemberList Members { get; }

    public UserEvents Events { get; }

    public Queries Queries { get; }

    public InternalQueries Internal { get; }

    /// <summary>This member's network coordinate; null if coordinates are disabled.</summary>
    public CoordinateClient? Coordinates { get; }

    /// <summary>The network coordinates of other members, from their latest acks.</summary>
    public ImmutableSortedDictionary<string, Coordinate> Places { get; private set; } =
        ImmutableSortedDictionary.Create<string, Coordinate>(StringComparer.Ordinal);

    /// <summary>The Lamport clock that orders join and leave intents.</summary>
    public LamportClock Clock { get; } = new();

    /// <summary>The join and leave intents that are waiting to be broadcast.</summary>
    public BroadcastQueue Intents { get; }

    /// <summary>The monotonic time of the current step. It is valid only during a step.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The effects of the current step. They are valid only during a step.</summary>
    public SerfEffects Effects { get; private set; }

    /// <summary>Whether a join is in progress that ignores the old events of the pool.</summary>
    public bool IgnoresOldEvents => _ignoringJoins.Count > 0;

    public bool IsLeaving => _departure.HasBegun;

    /// <summary>Whether this member has left, and may stop responding.</summary>
    public bool HasLeft => _departure.IsDone;

    /// <summary>When the core wants its next <see cref="SerfInput.Swim.Tick"/>.</summary>
    public TimeSpan NextDeadline =>
        Min(Min(Min(_nextReap, _nextReconnect), Swim.NextDeadline), Min(Queries.NextDeadline, _departure.NextDeadline));

    /// <summary>Processes one input and runs the timers that are due.</summary>
    /// <param name="input">The input to process.</param>
    /// <param name="now">Monotonic time, never less than before.</param>
    /// <param name="effects">Receives the actions that the driver must perform.</param>
    /// <returns>Serf's error text if the input is a request that was rejected; otherwise null.</returns>
    public string? Step(SerfInput input, TimeSpan now, SerfEffects effects)
    {
        if (_beforeFirstStep is { } earlier)
        {
            // The constructor added the event that this member itself joined.
            effects.Events.AddRange(earlier.Events);
            effects.Snapshot.AddRange(earlier.Snapshot);
            _beforeFirstStep = null;
        }

        (Now, Effects) = (now, effects);
        var rejection = Take(input);
        Tick();
        FinishJoins();
        _clocks.Record(effects);
        return rejection;
    }

    /// <summary>Gives an input to memberlist's core, in this step.</summary>
    public void StepSwim(SwimInput input) => Swim.Step(input, Now, Effects.Swim);

    /// <summary>Sends a message directly to one node, without retransmission or piggybacked broadcasts.</summary>
    public void Send(GossipAddress to, string node, byte[] message) =>
        Effects.Swim.Packets.Add(
            new PacketSend(to, [SwimMessageCodec.Encode(new SwimMessage.User(message))], WithChecksum: false)
            {
                Node = node,
            }
        );

    /// <summary>Adds an event about a member.</summary>
    public void Report(MemberChange change, MemberEntry entry)
    {
        Effects.Events.Add(new SerfEvent.Member(change, entry.ToMember()));
        if (entry.Name.Contains('\n', StringComparison.Ordinal))
        {
            // Such a name would add lines of its own to the snapshot.
            return;
        }

        if (change == MemberChange.Joined)
        {
            Effects.Snapshot.Add(new SnapshotLine.Alive(entry.Name, entry.Address));
        }
        else if (change is MemberChange.Left or MemberChange.Failed)
        {
            Effects.Snapshot.Add(new SnapshotLine.Gone(entry.Name));
        }
    }

    /// <summary>Broadcasts a join intent of this member.</summary>
    public void BroadcastJoin(ulong time)
    {
        var join = new SerfMessage.Join(time, Options.Name);
        Members.Intend(join);
        Intents.Add(null, SerfCodec.Encode(join));
    }

    /// <summary>Stores the network coordinate that a member has sent.</summary>
    public void Found(string name, Coordinate place) => Places = Places.SetItem(name, place);

    /// <summary>Removes a member's coordinate and round-trip times.</summary>
    public void Forget(string name)
    {
        Places = Places.Remove(name);
        Coordinates?.Forget(name);
    }

    private string? Take(SerfInput input)
    {
        switch (input)
        {
            case SerfInput.Swim swim:
                StepSwim(swim.Input);
                return null;
            case SerfInput.Join join:
                if (join.IgnoresOldEvents)
                {
                    _ignoringJoins.Add(join.Request);
                }

                StepSwim(new SwimInput.Join(join.Request, join.Address) { Node = join.Node });
                return null;
            case SerfInput.Leave:
                _departure.Begin();
                return null;
            case SerfInput.ForceLeave leave:
                ForceLeave(leave);
                return null;
            case SerfInput.SetTags tags:
                return SetTags(tags.Tags);
            case SerfInput.ChangeTag change:
                return ChangeTag(change);
            case SerfInput.FireEvent fire:
                return Events.Fire(fire);
            case SerfInput.StartQuery start:
                return Queries.StartQuery(start);
            case SerfInput.KeysKept kept:
                Internal.RespondToKeyChange(kept.Ticket, kept.Error);
                return null;
            case SerfInput.Response response:
                return Queries.Respond(response.Ticket, response.Payload);
            default:
                throw new InvariantException($"{input.GetType()} is no input");
        }
    }

    private string? ChangeTag(SerfInput.ChangeTag request)
    {
        var tags = _tags.Where(it => it.Key != request.Name).ToDictionary(StringComparer.Ordinal);
        if (request.Change(_tags.GetValueOrDefault(request.Name)) is { } value)
        {
            tags[request.Name] = value;
        }

        return SetTags(tags);
    }

    private string? SetTags(IReadOnlyDictionary<string, string> tags)
    {
        var meta = TagsCodec.Encode(tags);
        if (meta.Length > GossipLimits.MetaBytesMax)
        {
            return $"Encoded length of tags exceeds limit of {GossipLimits.MetaBytesMax} bytes";
        }

        _tags = tags;
        StepSwim(new SwimInput.UpdateMeta(meta));
        return null;
    }

    private void ForceLeave(SerfInput.ForceLeave request)
    {
        var leave = new SerfMessage.Leave(Clock.Next(), request.Node, request.Prune);
        Members.Intend(leave);
        Intents.Add(null, SerfCodec.Encode(leave));
    }

    private void Tick()
    {
        _departure.Tick();
        Queries.Tick();
        if (Now >= _nextReap)
        {
            _nextReap = Now + Options.ReapInterval;
            Members.Reap();
        }

        if (Now >= _nextReconnect)
        {
            _nextReconnect = Now + Options.ReconnectInterval;
            Reconnect();
        }
    }

    /// <summary>
    /// Tries to reconnect to one failed member. The probability grows with the share of failed members, so that not all
    /// members try at once.
    /// </summary>
    private void Reconnect()
    {
        var failed = Members.All.Where(entry => entry.Status == MemberStatus.Failed).ToArray();
        var alive = Math.Max(1, Members.Count - failed.Length - Members.CountByStatus(MemberStatus.Left));
        if (!IsLeaving && failed.Length > 0 && Random.NextDouble() <= (double)failed.Length / alive)
        {
            var chosen = failed[Random.Next(failed.Length)];
            StepSwim(new SwimInput.Join(--_lastOwnJoin, chosen.Address) { Node = chosen.Name });
        }
    }

    private void FinishJoins()
    {
        var joins = Effects.Swim.Joins;
        if (joins.Count == 0)
        {
            return;
        }

        if (joins.Exists(join => join is { Request: >= 0, Error: null }))
        {
            BroadcastJoin(Clock.Time);
        }

        _ignoringJoins.ExceptWith(joins.Select(join => join.Request));

        // No caller waits for a reconnect.
        joins.RemoveAll(join => join.Request < 0);
    }

    private BroadcastQueue NewQueue(int nodesMin)
    {
        // Serf's bound: 4,096, or twice the members where that is more.
        const int DepthMin = 4096;
        return new BroadcastQueue(
            () =>
                SwimFormulas.RetransmitLimit(
                    Options.Profile.RetransmitMultiplier,
                    Math.Max(nodesMin, Swim.Table.Count)
                ),
            () => Math.Max(DepthMin, 2 * Members.Count)
        );
    }

    private static TimeSpan Min(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
