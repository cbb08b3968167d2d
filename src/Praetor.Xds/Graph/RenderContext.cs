namespace Praetor.Xds.Graph;

/// <summary>
/// Gives a derived node access to its inputs while the node is rendered, and collects its notes. Pure: the caller
/// supplies the states of the inputs.
/// </summary>
internal sealed class RenderContext
{
    // An operator would not read more notes, and a transparent proxy can have thousands of upstreams without instances.
    private const int NotesMax = 32;

    // The memory that the graph needs to track one more input.
    private const int BytesPerRead = 256;

    private readonly NodeKey _key;
    private readonly Func<NodeKey, NodeState> _find;
    private List<string>? _notes;
    private bool _isWaiting;
    private bool _isPartial;

    private RenderContext(NodeKey key, AgentSettings agentSettings, Func<NodeKey, NodeState> find)
    {
        (_key, AgentSettings, _find) = (key, agentSettings, find);
        Budget = new RenderBudget(Derived.BytesMax);
    }

    public AgentSettings AgentSettings { get; }

    public RenderBudget Budget { get; private set; }

    /// <summary>
    /// While a whole proxy is rendered, the value for <see cref="Resources.UpstreamTarget.RenamedServices"/> of its
    /// upstreams.
    /// </summary>
    public string RenamedServices { get; set; } = "";

    private IDerived Derived => (IDerived)_key;

    /// <summary>Computes the next state of a derived node from the current states of its inputs.</summary>
    /// <param name="key">A <see cref="Derived{T}"/>.</param>
    /// <param name="agentSettings">The settings of the agent that serves the proxies.</param>
    /// <param name="find">Returns the state of each input that the node reads.</param>
    /// <param name="before">The node's last state, whose value stays while it waits or is too large.</param>
    public static NodeState Render(
        NodeKey key,
        AgentSettings agentSettings,
        Func<NodeKey, NodeState> find,
        NodeState before
    ) => new RenderContext(key, agentSettings, find).Render(before);

    /// <summary>
    /// Returns the value of an input. Returns null if the input has failed, in which case the node may continue without
    /// it. Also returns null if the input is still waiting, in which case the node's result is discarded. A node should
    /// read all the inputs that it can before it returns, so that their queries run concurrently.
    /// </summary>
    public T? Read<T>(NodeKey<T> key)
        where T : class => Take(key, waits: key is not IDerived || !Derived.OmitsLateInputs);

    /// <summary>Returns the value of a mandatory input. While it has no value, the proxy gets no update.</summary>
    public T? Require<T>(NodeKey<T> key)
        where T : class
    {
        var value = Take(key, waits: true);
        _isWaiting |= value is null;
        return value;
    }

    /// <inheritdoc cref="NodeState.IsInvalid"/>
    public bool IsInvalid(NodeKey query) => _find(query).IsInvalid;

    /// <inheritdoc cref="NodeState.HasFailed"/>
    public bool HasFailed(NodeKey query) => _find(query).HasFailed;

    /// <summary>
    /// Renders an optional piece of the node. If the piece fails, the method adds a note and returns null. An exhausted
    /// budget still fails the whole node.
    /// </summary>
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

    /// <summary>Adds the note for an optional piece whose exception the caller has caught.</summary>
    public void LeaveOut(string consequence, RenderException fault)
    {
        Budget.ThrowIfUsedUp();
        Note($"{consequence}: {fault.Message}");
    }

    /// <summary>
    /// Adds a note that tells the operator about a configuration problem. The note must not contain secrets.
    /// </summary>
    public void Note(string note) => Add(NodeState.Shorten(note), isFirst: false);

    /// <summary>
    /// Discards a rendering that has used up its budget, so that the node can render less. The result counts as
    /// partial, so the proxy keeps its other resources. The nodes that were read stay inputs, so the node is rendered
    /// again when they shrink.
    /// </summary>
    public void Restart(string note)
    {
        Budget = new RenderBudget(Derived.BytesMax);
        _notes = null;
        _isWaiting = false;
        _isPartial = true;
        Note(note);
    }

    private NodeState Render(NodeState before)
    {
        try
        {
            var value = Derived.RenderValue(this);
            var notes = _notes ?? (IReadOnlyList<string>)[];
            return _isWaiting
                ? before with
                {
                    IsWaiting = true,
                    Notes = notes,
                }
                : new NodeState
                {
                    Value = value,
                    IsPartial = _isPartial,
                    Notes = notes,

                    // A node may have caught a budget exception. Do not count the excess, which was never used.
                    Bytes = Math.Min(Budget.Spent, Derived.BytesMax),
                };
        }
        catch (TooLargeException fault)
        {
            return before.Failed(_key, fault.Message);
        }
        catch (RenderException fault)
        {
            // The last value is dropped, or a running agent would serve something else than an agent that has restarted.
            return new NodeState { Notes = [NodeState.Shorten($"{_key.Subject}: {fault.Message}")] };
        }
    }

    private T? Take<T>(NodeKey<T> key, bool waits)
        where T : class
    {
        var state = _find(key);
        _isWaiting |= state.IsWaiting && waits;
        _isPartial |= state.IsPartial || state.IsWaiting;
        for (var at = 0; at < state.Notes.Count; at++)
        {
            Add(state.Notes[at], isFirst: state.IsWaiting);
        }

        Budget.Charge(state.Bytes + key.TextLength + BytesPerRead);
        return state.IsWaiting && (waits || !key.ServesWhileLate) ? null : (T?)state.Value;
    }

    /// <summary>Notes that explain a wait go first, so that other notes are dropped before them.</summary>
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
