using Envoy.Config.Cluster.V3;

namespace Praetor.Proxy.Clusters;

/// <summary>A snapshot of a cluster's hosts by priority level, with health and ejections applied. Immutable.</summary>
/// <remarks>
/// These are Envoy's rules:
/// 1. A level's health is its percentage of healthy hosts times the overprovisioning factor, up to 100.
/// 2. Each level takes as much traffic as its health allows, and the rest spills to the next level.
/// 3. If the total health is below 100, a level below the panic threshold also uses its unhealthy hosts.
/// </remarks>
internal sealed class HostLevels
{
    private const double PanicPercentDefault = 50;

    private readonly Level[] _levels;

    /// <param name="factorPercent">The overprovisioning factor.</param>
    /// <param name="now">On the cluster's clock.</param>
    public HostLevels(Cluster settings, IReadOnlyList<Member> members, int factorPercent, TimeSpan now)
    {
        var panicPercent = settings.CommonLbConfig?.HealthyPanicThreshold?.Value ?? PanicPercentDefault;
        var levels = members
            .GroupBy(static it => it.Priority)
            .OrderBy(static level => level.Key)
            .Select(level =>
                (
                    All: level.ToList(),
                    Usable: level.Where(it => it.IsHealthy && it.Host.Record.ReturnsAt <= now).ToList()
                )
            )
            .Select(level =>
                (
                    level.All,
                    level.Usable,
                    Health: (int)Math.Min((long)factorPercent * level.Usable.Count / level.All.Count, 100)
                )
            )
            .ToList();
        Health = Math.Min(levels.Sum(static level => level.Health), 100);
        _levels =
        [
            .. from level in levels
            let panics = Health < 100 && level.Usable.Count * 100.0 / level.All.Count < panicPercent
            let hosts = panics ? level.All : level.Usable
            where hosts.Count > 0
            select new Level(level.Health, new Balancer(settings, hosts)),
        ];
        ValidUntil = members
            .Select(static it => it.Host.Record.ReturnsAt)
            .Where(at => at > now)
            .Append(TimeSpan.MaxValue)
            .Min();
    }

    /// <summary>The percentage of the traffic that all levels together can take.</summary>
    public int Health { get; }

    /// <summary>When the first ejected host returns.</summary>
    public TimeSpan ValidUntil { get; }

    /// <summary>
    /// Chooses an item by rule 2, using the hash or a random number. Returns the first item if none is healthy, and
    /// null if there are no items.
    /// </summary>
    public static T? Spill<T>(ReadOnlySpan<T> items, Func<T, int> healthOf, ulong? hash, Random random)
        where T : class
    {
        var total = 0;
        foreach (var item in items)
        {
            total = Math.Min(total + healthOf(item), 100);
        }

        var position = total == 0 ? 0 : (int)((hash ?? (ulong)random.Next()) % (ulong)total);
        foreach (var item in items)
        {
            if ((position -= healthOf(item)) < 0)
            {
                return item;
            }
        }

        return items is [var first, ..] ? first : null;
    }

    /// <summary>Null if no host may be used.</summary>
    public Host? Choose(uint turn, ulong? hash, Random random) =>
        Spill(_levels, static level => level.Health, hash, random)?.Balancer.Choose(turn, hash, random);

    private sealed record Level(int Health, Balancer Balancer);
}
