namespace Praetor.Agent.Local;

/// <summary>
/// Names the services that the latest changes of a <see cref="LocalView"/> concern, so that a loop visits only those. It is an
/// immutable list with the newest change first.
/// </summary>
internal sealed class ChangeTrail
{
    // The trail begins again at this length, and each loop then visits all services once.
    private const int LengthMax = 4096;

    public static readonly ChangeTrail Empty = new(count: 0, serviceId: "", earlier: null);

    private readonly string _serviceId;
    private readonly ChangeTrail? _earlier;

    private ChangeTrail(long count, string serviceId, ChangeTrail? earlier)
    {
        Count = count;
        _serviceId = serviceId;
        _earlier = earlier;
    }

    /// <summary>The number of changes so far.</summary>
    public long Count { get; }

    /// <summary>Adds a change of one service, or of the node for the empty ID.</summary>
    public ChangeTrail Add(string serviceId) => new(Count + 1, serviceId, (Count + 1) % LengthMax == 0 ? null : this);

    /// <summary>Adds a change that concerns all services.</summary>
    public ChangeTrail AddForAll() => new(Count + 1, "", earlier: null);

    /// <summary>Returns the services that have changed since an earlier trail, or null if any service may have changed.</summary>
    public SortedSet<string>? ListSince(ChangeTrail? seen)
    {
        var ids = new SortedSet<string>(StringComparer.Ordinal);
        for (var change = this; seen is not null && change is not null; change = change._earlier)
        {
            if (change == seen)
            {
                return ids;
            }

            ids.Add(change._serviceId);
        }

        return null;
    }
}
