using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>Chooses the copies of upstreams to suspend, so that a quarter of the memory is free, and a quarter of each token's share.</summary>
internal sealed class Division
{
    // Suspending a few usual upstreams would free little, and an agent with too many usual proxies should refuse some instead.
    private const long UsualCopyBytesMax = 64 * 1024;
    private const long UsualCallerBytesMax = 256 * 1024;

    /// <summary>Made under the lock of the graph.</summary>
    /// <param name="copies">Of all callers, also those that are left out.</param>
    /// <param name="bytes">What all facts and streams take now.</param>
    /// <param name="bytesMax">What they may take.</param>
    public Division(List<UpstreamCopy> copies, long bytes, long bytesMax)
    {
        BytesPlanned = bytes + copies.Sum(GrowthOf);
        Suspend(copies, excess: BytesPlanned - (bytesMax / 4 * 3), keptMin: bytesMax / 8);
        foreach (var ofToken in copies.GroupBy(static it => it.Caller.Scope).Where(static it => it.Key.IsLimited))
        {
            var planned = ofToken.Key.Bytes + ofToken.Sum(GrowthOf);
            var share = (bytesMax - (BytesPlanned - planned)) / 2;
            if (planned > share / 4 * 3)
            {
                // Less than the three quarters above which its answers wait for room.
                Suspend(ofToken, excess: planned - (share / 3 * 2), keptMin: share / 8);
            }
        }
    }

    /// <summary>All copies that get no memory.</summary>
    public HashSet<UpstreamCopy> Suspended { get; } = [];

    /// <summary>Those of them that were still in memory.</summary>
    public IEnumerable<UpstreamCopy> Dropped => Suspended.Where(static it => it.BytesHeld > 0);

    /// <summary>What all facts and streams should take when it has taken effect.</summary>
    public long BytesPlanned { get; private set; }

    private long GrowthOf(UpstreamCopy copy) => (Suspended.Contains(copy) ? 0 : copy.Bytes) - copy.BytesHeld;

    /// <summary>
    /// Services keep copies in <see cref="FairOrder"/>. Of one service, the joint ones come first, all or none. Then come those that are served now,
    /// so that few proxies change; then the smaller ones, and then those of the older tokens.
    /// </summary>
    /// <param name="copies">To choose from.</param>
    /// <param name="excess">The bytes to free.</param>
    /// <param name="keptMin">The bytes that they keep even if other facts or streams fill the memory.</param>
    private void Suspend(IEnumerable<UpstreamCopy> copies, long excess, long keptMin)
    {
        var byService = copies
            .GroupBy(static it => it.Caller, static (_, ofCaller) => Unusual([.. ofCaller]))
            .SelectMany(static it => it)
            .OrderBy(static it => (it.IsLeftOut, long.Log2(it.Bytes), it.Caller.Scope.Sequence))
            .ToLookup(static it => it.Service, NameCase.Comparer);
        var waiting = byService.ToDictionary(
            static it => it.Key,
            it => TurnsOf(it.Where(copy => !Suspended.Contains(copy))),
            NameCase.Comparer
        );
        var order = FairOrder.Of(
            waiting.Keys.Select(static it => (it, 0L)),
            name => byService[name].Sum(static it => it.Bytes)
        );
        var left = waiting.Values.SelectMany(static it => it).SelectMany(static it => it.Copies);
        var room = Math.Max(keptMin, left.Sum(static it => it.Bytes) - excess);
        while (
            order.Turn(name =>
                waiting[name].TryPeek(out var it) && it.Bytes <= room ? waiting[name].Dequeue().Bytes : null
            )
                is { } taken
        )
        {
            room -= taken;
        }

        BytesPlanned -= left.Sum(static it => it.Bytes);
        Suspended.UnionWith(left);
    }

    /// <summary>The first turn is for the joint copies. Without any it costs nothing.</summary>
    private static Queue<(UpstreamCopy[] Copies, long Bytes)> TurnsOf(IEnumerable<UpstreamCopy> ofService)
    {
        var isJoint = ofService.ToLookup(static it => it.IsJoint);
        UpstreamCopy[][] turns =
        [
            [.. isJoint[true]],
            .. isJoint[false].Chunk(1),
        ];
        return new(turns.Select(static it => (it, it.Sum(static copy => copy.Bytes))));
    }

    /// <summary>The large copies of a caller; if it has many, also the small ones.</summary>
    private static List<UpstreamCopy> Unusual(List<UpstreamCopy> ofCaller)
    {
        var hasMany = ofCaller.Sum(static it => it.Bytes <= UsualCopyBytesMax ? it.Bytes : 0) > UsualCallerBytesMax;
        return ofCaller.FindAll(it => it.Bytes > (hasMany ? UsualCallerBytesMax / ofCaller.Count : UsualCopyBytesMax));
    }
}
