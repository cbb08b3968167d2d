using System.Globalization;
using System.Net;
using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>What a part reads its facts from while it is rendered, and where it leaves notes. Pure: it is given the states of the facts.</summary>
internal sealed class Snapshot
{
    // More would not be read, and a transparent proxy may have thousands of upstreams without instances.
    private const int NotesMax = 32;

    // What following one more fact costs.
    private const int BytesPerRead = 256;

    // Each subset of a service repeats its instances, and each upstream its chain. Some 70,000 endpoints, or two upstreams of the largest size.
    private const int BytesPerOwnerMax = 16 * 1024 * 1024;

    // Once half of a proxy's room is spent, so that a few large services leave room for many usual ones.
    private const int BytesPerLateOwnerMax = 256 * 1024;

    // Its size is not known yet. So a sidecar asks for a thousand chains at a time, and for some 128 of one service.
    private const int BytesPerAwaitedChain = 64 * 1024;

    private readonly Func<Fact, FactState> _find;
    private readonly IPart _part;
    private List<string>? _notes;
    private long _bytesRead;
    private long _overhead;
    private Dictionary<string, long>? _costs;
    private bool _isWaiting;
    private bool _isPartial;

    private Snapshot(Site site, Func<Fact, FactState> find, IPart part) =>
        (Site, _find, _part, Budget) = (site, find, part, new RenderBudget(part.BytesMax));

    public Site Site { get; }

    public RenderBudget Budget { get; }

    private long Cost => Budget.Spent + _overhead;

    /// <summary>The next state of a part, from the present states of what it reads.</summary>
    /// <param name="fact">A <see cref="Part{T}"/>.</param>
    /// <param name="site">The agent.</param>
    /// <param name="find">Gives the state of each fact that the part reads.</param>
    /// <param name="before">The part's last state, whose value stays if rendering fails.</param>
    public static FactState Render(Fact fact, Site site, Func<Fact, FactState> find, FactState before)
    {
        var part = (IPart)fact;
        var snapshot = new Snapshot(site, find, part);
        try
        {
            var value = part.RenderValue(snapshot);
            var notes = snapshot._notes ?? (IReadOnlyList<string>)[];
            return snapshot._isWaiting
                ? before with
                {
                    IsWaiting = true,
                    Overhead = snapshot.CostBeyond(before.Bytes),
                    Notes = notes,
                }
                : new FactState
                {
                    Value = value,
                    IsPartial = snapshot._isPartial,
                    Notes = notes,
                    Bytes = snapshot.Budget.Spent,
                    Overhead = snapshot.CostBeyond(snapshot.Budget.Spent),
                    OwnBytes = snapshot.Budget.Spent - snapshot._bytesRead,
                };
        }
        catch (RenderException fault)
        {
            return before.Failed(fact, fault.Message) with { Overhead = snapshot.CostBeyond(before.Bytes) };
        }
    }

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
        if (_part.Omits == Omission.None || fact is not IPart)
        {
            return Take(fact, waits: true);
        }

        var (costBefore, costMax) = (Cost, _part.BytesMax * Site.CostScale);
        var ofOwner = owner is null ? 0 : _costs?.GetValueOrDefault(owner) ?? 0;
        var isFull = Budget.Spent > _part.BytesMax / 2 || Cost > costMax;
        if (isFull || ofOwner > (Cost > costMax / 2 ? BytesPerLateOwnerMax : BytesPerOwnerMax))
        {
            // The proxy keeps the resources that it has.
            _isPartial = true;
            var cause = isFull ? "the proxy is too large" : "the parts for its service are too large in sum";
            Note($"{fact.Subject}: left out, because {cause}");
            return null;
        }

        var value = Take(fact, waits: _part.Omits != Omission.ExcessAndLate);
        if (owner is not null)
        {
            (_costs ??= new(NameCase.Comparer))[owner] = ofOwner + Cost - costBefore;
        }

        return value;
    }

    /// <summary>The value of a fact without which the proxy gets nothing new.</summary>
    public T? Require<T>(Fact<T> fact)
        where T : class
    {
        var value = Take(fact, waits: true);
        _isWaiting |= value is null;
        return value;
    }

    /// <inheritdoc cref="FactState.IsInvalid"/>
    public bool IsInvalid(Fact query) => _find(query).IsInvalid;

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

    /// <summary>No part counts for more than its bound, so that one cannot displace all others.</summary>
    private long CostBeyond(long bytes) => Math.Max(0, Math.Min(Cost, _part.BytesMax) - bytes);

    private T? Take<T>(Fact<T> fact, bool waits)
        where T : class
    {
        var state = _find(fact);
        _isWaiting |= state.IsWaiting && waits;
        _isPartial |= state.IsPartial || state.IsWaiting;
        for (var at = 0; at < state.Notes.Count; at++)
        {
            Add(state.Notes[at], isFirst: state.IsWaiting);
        }

        // Each combination of an upstream's settings has a chain of its own, and each spelling of a target its instances. Other answers are shared.
        _overhead += fact switch
        {
            ChainQuery when state.IsWaiting => BytesPerAwaitedChain,
            ChainQuery or MeshInstancesQuery => state.OwnBytes,
            _ => state.Overhead,
        };
        var bytes = state.Bytes + fact.TextLength;
        _bytesRead += bytes;
        Budget.Charge(bytes + BytesPerRead);
        return state.IsWaiting ? null : (T?)state.Value;
    }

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

/// <summary>What the configuration of every proxy takes from the agent that serves it.</summary>
/// <param name="Datacenter">The agent's.</param>
/// <param name="AllowsByDefault">Whether a call is allowed if no intention decides.</param>
/// <param name="CheckSources">The networks from which the agent's checks reach a proxy.</param>
internal sealed record Site(
    string Datacenter,
    bool AllowsByDefault,
    IReadOnlyList<(IPAddress Address, int Bits)> CheckSources
)
{
    /// <summary>The agent's DNS domain and its alternative one, without dots at their ends.</summary>
    public IReadOnlyList<string> Domains { get; init; } = [];

    /// <summary>The memory for the services of one list; see <see cref="FairOrder"/>.</summary>
    public long ListBytesMax { get; init; } = long.MaxValue;

    /// <summary>Below 1 in a small agent, where a proxy must leave parts out before its token's share of the memory ends its stream.</summary>
    public double CostScale { get; init; } = 1;
}

/// <summary>Bounds what one rendering makes: a few small entries can describe gigabytes. It is charged before or while things are made.</summary>
internal sealed class RenderBudget(long bytesMax)
{
    public long Spent { get; private set; }

    /// <summary>Counts work that is already done; the next <see cref="Charge"/> fails if that was too much.</summary>
    public void Spend(long bytes) => Spent += bytes;

    /// <exception cref="RenderException">The budget is used up.</exception>
    public void Charge(long bytes)
    {
        Spend(bytes);
        ThrowIfUsedUp();
    }

    public void ThrowIfUsedUp()
    {
        if (Spent > bytesMax)
        {
            throw new RenderException(string.Create(CultureInfo.InvariantCulture, $"larger than {bytesMax >> 20} MiB"));
        }
    }
}

/// <summary>A part cannot be rendered from what users have written. It ends that rendering only, from any depth of it.</summary>
internal sealed class RenderException(string message) : Exception(message);
