namespace Praetor.Xds.Snapshots;

/// <summary>Gives the present state of a fact.</summary>
/// <param name="fact">What a part reads.</param>
/// <param name="owner">The service that the read counts for; null for what the part needs itself.</param>
internal delegate FactState FindFact(Fact fact, string? owner);

/// <summary>What a part reads its facts from while it is rendered, and where it leaves notes. Pure: it is given the states of the facts.</summary>
internal sealed class Snapshot
{
    // More would not be read, and a transparent proxy may have thousands of upstreams without instances.
    private const int NotesMax = 32;

    // What following one more fact costs.
    private const int BytesPerRead = 256;

    // Its size is not known yet. So a sidecar asks for a thousand chains at a time, and for some 128 of one service.
    private const int BytesPerAwaitedChain = 64 * 1024;

    // A proxy that is too large is tried again with a quarter of its room, and then with a sixteenth.
    private const double RetryScaleMin = 1.0 / 16;

    private readonly Fact _fact;
    private readonly FindFact _find;
    private readonly ProxyRoom? _room;
    private List<string>? _notes;
    private long _bytesRead;
    private long _overhead;
    private bool _isWaiting;
    private bool _isPartial;

    private Snapshot(Fact fact, Site site, FindFact find, ProxyRoom? room)
    {
        (_fact, Site, _find, _room) = (fact, site, find, room);
        Budget = new RenderBudget(Part.BytesMax, room is null ? site.RoomScale : 1);
    }

    public Site Site { get; }

    public RenderBudget Budget { get; }

    /// <summary>Whether a whole proxy could not make its own resources of the parts that it has read. It is then rendered with fewer.</summary>
    public bool IsTooLarge
    {
        get => field || Budget.IsUsedUp;
        set;
    }

    /// <summary>While a whole proxy is rendered, the value for <see cref="Resources.UpstreamTarget.RenamedServices"/> of its upstreams.</summary>
    public string RenamedServices { get; set; } = "";

    private IPart Part => (IPart)_fact;

    /// <summary>The next state of a part, from the present states of what it reads.</summary>
    /// <param name="fact">A <see cref="Part{T}"/>.</param>
    /// <param name="site">The agent.</param>
    /// <param name="find">Gives the state of each fact that the part reads.</param>
    /// <param name="before">The part's last state, whose value stays if rendering fails.</param>
    public static FactState Render(Fact fact, Site site, FindFact find, FactState before) =>
        ((IPart)fact).Omits == Omission.None
            ? new Snapshot(fact, site, find, room: null).RenderPass(before)
            : RenderProxy(fact, site, find, before);

    /// <summary>
    /// The value of a fact. Null if it has failed, and the part may go on without it; or if it is still to come, and whatever the part returns is
    /// dropped. A part should read all that it can before it returns: the answers are then asked for together.
    /// </summary>
    public T? Read<T>(Fact<T> fact)
        where T : class => Read(fact, fact.Owner);

    /// <summary>The same for a part that counts for another service than its <see cref="Fact.Owner"/>.</summary>
    public T? Read<T>(Fact<T> fact, string? owner)
        where T : class
    {
        if (owner is not null && _room?.FaultOf(fact, owner) is { } cause)
        {
            Omit(fact, cause);
            return null;
        }

        return Take(fact, owner, waits: fact is not IPart || Part.Omits != Omission.ExcessAndLate);
    }

    /// <summary>The value of a fact without which the proxy gets nothing new.</summary>
    public T? Require<T>(Fact<T> fact)
        where T : class
    {
        var value = Take(fact, owner: null, waits: true);
        _isWaiting |= value is null;
        return value;
    }

    /// <inheritdoc cref="FactState.IsInvalid"/>
    public bool IsInvalid(Fact query) => _find(query, owner: null).IsInvalid;

    /// <summary>Renders a piece that the part can do without. Null, with a note, if the piece fails; a budget that is used up still fails the part.</summary>
    /// <param name="consequence">Begins the note: <c>the service "db" is left out</c>.</param>
    /// <param name="render">May throw a <see cref="RenderException"/>.</param>
    public T? Attempt<T>(string consequence, Func<T?> render)
        where T : class
    {
        try
        {
            return render();
        }
        catch (RenderException fault)
        {
            LeaveOut(consequence, fault);
            return null;
        }
    }

    /// <summary>The same for a piece whose fault the caller has caught.</summary>
    public void LeaveOut(string consequence, RenderException fault)
    {
        Budget.ThrowIfUsedUp();
        Note($"{consequence}: {fault.Message}");
    }

    /// <summary>Tells the operator why the proxy does not get what it might expect. No secret may be in the text.</summary>
    public void Note(string note) => Add(FactState.Shorten(note), isFirst: false);

    /// <summary>The steps of <see cref="ProxyRoom"/>. Half of the proxy's budget is left for what it makes of the parts, which may repeat them.</summary>
    private static FactState RenderProxy(Fact fact, Site site, FindFact find, FactState before)
    {
        for (var scale = 1.0; ; scale /= 4)
        {
            var bytes = ((IPart)fact).BytesMax * site.RoomScale * scale;
            var room = new ProxyRoom(
                new((long)(bytes * Math.Min(0.5, site.CostScale)), (long)(bytes * site.CostScale))
            );
            var snapshot = new Snapshot(fact, site, find, room);
            var state = snapshot.RenderPass(before);
            if (room.HasDeferred && !snapshot.IsTooLarge)
            {
                snapshot = new Snapshot(fact, site, find, room);
                state = snapshot.RenderPass(before);
            }

            var mayFitLess = scale > RetryScaleMin && room.Load * scale > RetryScaleMin;
            if (!snapshot.IsTooLarge || !mayFitLess)
            {
                return state;
            }
        }
    }

    private FactState RenderPass(FactState before)
    {
        try
        {
            if (_room is { HasDeferred: true })
            {
                _room.Divide((part, owner) => CostOf(part, _find(part, owner)));
            }

            var value = Part.RenderValue(this);
            var notes = _notes ?? (IReadOnlyList<string>)[];
            return _isWaiting
                ? before with
                {
                    IsWaiting = true,
                    Overhead = CostBeyond(before.Bytes),
                    Notes = notes,
                }
                : new FactState
                {
                    Value = value,
                    IsPartial = _isPartial,
                    Notes = notes,
                    Bytes = Budget.Spent,
                    Overhead = CostBeyond(Budget.Spent),
                    OwnBytes = Budget.Spent - _bytesRead,
                };
        }
        catch (RenderException fault)
        {
            return before.Failed(_fact, fault.Message) with { Overhead = CostBeyond(before.Bytes) };
        }
    }

    /// <summary>The charge that has used up the budget was not spent, however large it was.</summary>
    private long CostBeyond(long bytes) => Math.Max(0, Math.Min(Budget.Spent, Budget.BytesMax) + _overhead - bytes);

    private T? Take<T>(Fact<T> fact, string? owner, bool waits)
        where T : class
    {
        var state = _find(fact, owner);
        if (state.IsSuspended)
        {
            // Without a cost: a proxy may have thousands of these.
            _room?.Count(owner, default);
            _isWaiting |= state.IsWaiting && waits;
            Omit(fact, "the agent is short of memory");
            return null;
        }

        _isWaiting |= state.IsWaiting && waits;
        _isPartial |= state.IsPartial || state.IsWaiting;
        for (var at = 0; at < state.Notes.Count; at++)
        {
            Add(state.Notes[at], isFirst: state.IsWaiting);
        }

        var cost = CostOf(fact, state);
        _room?.Count(owner, cost);
        _overhead += cost.Overhead;
        _bytesRead += cost.Bytes - BytesPerRead;
        Budget.Charge(cost.Bytes);

        // A chain can name any number of services, and a proxy can leave out only whole parts.
        if (_room is null && _overhead > Math.Max(Part.BytesMax, ProxyRoom.BytesPerOwnerMax * Site.CostScale))
        {
            throw new RenderException("the chains and instances that it needs are too large in sum");
        }

        return state.IsWaiting && (waits || !fact.ServesWhileLate) ? null : (T?)state.Value;
    }

    /// <summary>The proxy keeps the resources that it has.</summary>
    private void Omit(Fact part, string cause)
    {
        _isPartial = true;
        if (_notes is not { Count: >= NotesMax })
        {
            Note($"{part.Subject}: left out, because {cause}");
        }
    }

    /// <summary>Each combination of an upstream's settings has a chain of its own, and each spelling of a target its instances. Other answers are shared.</summary>
    private ReadCost CostOf(Fact fact, FactState state) =>
        new(
            state.Bytes + fact.TextLength + BytesPerRead,
            fact switch
            {
                ChainQuery => state.IsWaiting ? BytesPerAwaitedChain : state.OwnBytes,
                MeshInstancesQuery or ImportedInstancesQuery => (long)(
                    (state.OwnBytes + state.Overhead) * Site.InstanceWeight
                ),
                _ => state.Overhead,
            }
        );

    /// <summary>The cause of a wait is never among the notes that are dropped.</summary>
    private void Add(string note, bool isFirst)
    {
        _notes ??= [];
        if (!_notes.Contains(note))
        {
            _notes.Insert(isFirst ? 0 : _notes.Count, note);
            _notes.RemoveRange(Math.Min(_notes.Count, NotesMax), Math.Max(0, _notes.Count - NotesMax));
        }
    }
}
