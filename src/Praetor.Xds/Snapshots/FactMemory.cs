namespace Praetor.Xds.Snapshots;

/// <summary>Counts the memory of facts and streams for the tokens that need them. The lock of the <see cref="FactGraph"/> guards it.</summary>
/// <param name="bytesMax">For all tokens together.</param>
internal sealed class FactMemory(long bytesMax)
{
    public const string Shortage = "too large while the agent is short of memory";

    /// <summary>In bytes: some ten usual instances.</summary>
    public const long UsualGrowthMax = 2 * 1024;

    // Some fifty usual upstreams for a proxy, and six clusters for one upstream.
    private const double RoomScaleMin = 1.0 / 64;

    // Below this share, the part for another service gets a sixteenth of the share. Its copies then leave all callers room for their other parts.
    private const double AmpleShareMin = 64 * 1024 * 1024;

    // A room is two thirds of a share, so it still fits when the share has shrunk by this factor.
    private const double ResizeFactor = 1.25;

    // Some 500 usual names.
    private const long ListBytesMin = 32 * 1024;

    // Some 600 usual instances, or a chain with a hundred routes.
    private const long ScarceAnswerBytesMax = 128 * 1024;

    private readonly InstanceShares _instances = new();

    // By service: its chains and instances for all the tokens that share none. Each spelling apart, because other services' entries can name any.
    private readonly Dictionary<string, long> _copies = new(StringComparer.Ordinal);
    private int _lists;

    // After a division that could free nothing, the lowest that the memory has been since.
    private long _irreducibleBytes;

    public long Bytes { get; private set; }

    /// <summary>A change of the memory that is worth another division.</summary>
    public long StepBytes => bytesMax / 64;

    /// <summary>Whether the reserve is reached, and a division may free it.</summary>
    public bool IsShort => Bytes > Math.Max(bytesMax / 8 * 7, _irreducibleBytes + StepBytes);

    /// <summary>The same for the last eighth of a token's share.</summary>
    public bool IsShortFor(Scope scope) =>
        scope.IsLimited && scope.Bytes > Math.Max(ShareOf(scope) / 8 * 7, scope.IrreducibleBytes + StepBytes);

    /// <summary>Half of what the other tokens leave, in bytes; without a limit for a token that may do everything.</summary>
    public long ShareOf(Scope scope) =>
        scope.Rights.AllowsEverything ? long.MaxValue : (bytesMax - (Bytes - scope.Bytes)) / 2;

    /// <summary>Whether a query can grow by so much and leave a quarter of the share, or for a token without one, of all the memory.</summary>
    public bool HasRoom(FactNode query, long growth) =>
        growth <= UsualGrowthMax || query.Payer.Bytes + growth <= Math.Min(ShareOf(query.Payer), bytesMax) / 4 * 3;

    /// <summary>
    /// How many bytes the next answer to a query may have. A service gets some 30,000 usual instances for each GiB of the agent. Tokens that do not
    /// read all services have a copy each of its instances and chain, and while memory is scarce only a small one.
    /// </summary>
    public long RoomFor(FactNode query)
    {
        // Each transparent caller has its own list, which belongs to no upstream. A name takes a hundredth of what its clusters would.
        if (query.Fact is AllowedUpstreamsQuery)
        {
            return Math.Max(ListBytesMin, bytesMax / 16 / Math.Max(_lists, 1));
        }

        if (!IsScarceFor(query))
        {
            return _instances.RoomFor(query, bytesMax / 64);
        }

        // An answer keeps its size and may grow by an eighth, because another service may have caused the shortage.
        var room = query.Fact is ChainQuery ? ScarceAnswerBytesMax : _instances.RoomFor(query, ScarceAnswerBytesMax);
        return Math.Max(room, Math.Max(query.State?.OwnBytes ?? 0, query.BytesBeforeShortage / 8 * 9));
    }

    /// <summary>Sets what a node takes.</summary>
    public void Count(FactNode node, long bytes)
    {
        if (!IsScarceFor(node))
        {
            node.BytesBeforeShortage = node.State?.OwnBytes ?? 0;
        }

        if (
            CopiedServiceOf(node) is { } service
            && (_copies[service] = _copies.GetValueOrDefault(service) + bytes - node.Bytes) == 0
        )
        {
            _copies.Remove(service);
        }

        _instances.Add(node, bytes - node.Bytes);
        node.Payer.Bytes += bytes - node.Bytes;
        node.Payer.IrreducibleBytes = Math.Min(node.Payer.IrreducibleBytes, node.Payer.Bytes);
        Bytes += bytes - node.Bytes;
        _irreducibleBytes = Math.Min(_irreducibleBytes, Bytes);
        _lists += node.Fact is AllowedUpstreamsQuery ? Math.Sign(bytes) - Math.Sign(node.Bytes) : 0;
        node.Bytes = bytes;
    }

    /// <summary>
    /// Lets the room of a whole proxy, and the budget of a token's own part for another service, follow that token's share, and says whether
    /// it has changed. Each caller has its own copy of an upstream's clusters, so a large service could otherwise end the streams of all.
    /// </summary>
    public bool TryResize(FactNode node)
    {
        var fraction = node.Fact switch
        {
            _ when node.IsProxy => 2.0 * ShareOf(node.Scope) / bytesMax,
            { Owner: not null } when !node.IsShared => ShareOf(node.Scope) / AmpleShareMin,
            _ => 1,
        };
        var scale = Math.Clamp(fraction, RoomScaleMin, 1);
        var differs = Math.Max(scale / node.RoomScale, node.RoomScale / scale) > ResizeFactor;
        node.RoomScale = differs ? scale : node.RoomScale;
        return differs;
    }

    /// <summary>Makes a division, and notes where it frees nothing: another one is then due only after more growth.</summary>
    public Division Divide(List<Scope> scopes, List<UpstreamCopy> copies)
    {
        copies.ForEach(TakeOverShared);
        var division = new Division(copies, Bytes, bytesMax);
        var shrinking = division.Dropped.Select(static it => it.Caller.Scope).ToHashSet();
        _irreducibleBytes = shrinking.Count > 0 ? 0 : Bytes;
        foreach (var scope in scopes.Where(it => IsShortFor(it) && !shrinking.Contains(it)))
        {
            scope.IrreducibleBytes = scope.Bytes;
        }

        return division;
    }

    /// <summary>
    /// A shared fact counts for the token that needed it first, also when that no longer reads it. If that token nears its share, a reader with
    /// less memory pays instead: suspending the first token's copies would not free the fact.
    /// </summary>
    private void TakeOverShared(UpstreamCopy copy)
    {
        foreach (var node in copy.Nodes)
        {
            var (payer, reader, bytes) = (node.Payer, copy.Caller.Scope, node.Bytes);
            if (node.IsShared && payer.Bytes > Math.Max(ShareOf(payer) / 2, reader.Bytes + bytes))
            {
                Count(node, 0);
                node.Payer = reader;
                Count(node, bytes);
            }
        }
    }

    /// <summary>In the last quarter of the memory, for a service whose copies take an eighth. Fewer instances serve its callers better than a suspension.</summary>
    private bool IsScarceFor(FactNode query) =>
        CopiedServiceOf(query) is { } service
        && _copies.GetValueOrDefault(service) > bytesMax / 8
        && ShareOf(query.Scope) < bytesMax / 8;

    private static string? CopiedServiceOf(FactNode node) =>
        node.Fact switch
        {
            _ when node.IsShared => null,
            ChainQuery chain => chain.Service,
            MeshInstancesQuery instances => instances.Service,
            InstancesQuery other => other.Subject,
            _ => null,
        };
}
