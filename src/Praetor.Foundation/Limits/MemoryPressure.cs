namespace Praetor.Foundation.Limits;

/// <summary>
/// The actions that an agent takes as its heap fills. Each level includes the actions of the lower levels.
/// </summary>
public enum PressureLevel
{
    None,
    DropCaches,
    RejectRequests,
    CloseRequests,
}

/// <summary>
/// Decides which requests an agent sheds when its heap is nearly full, in the manner of Envoy's overload manager. One
/// loop calls <see cref="Update"/>, and any thread may read.
/// </summary>
public sealed class MemoryPressure
{
    /// <summary>The share of the heap limit at which the first action begins.</summary>
    public const double DropCachesAt = 0.75;

    private const double RejectRequestsAt = 0.85;
    private const double CloseRequestsAt = 0.92;

    // The requests of a client with fewer are never closed. An idle client agent keeps up to 32 streams open.
    private const int OpenCountFree = 64;

    private volatile int _openCountMax = int.MaxValue;

    // Set if no client stands out, for example if thousands of proxies each have their own token.
    private volatile bool _rejectsAllStreams;

    /// <summary>
    /// The live heap as a share of the heap limit. Below <see cref="DropCachesAt"/> it may include garbage.
    /// </summary>
    public double Share { get; private set; }

    public PressureLevel Level =>
        Share switch
        {
            >= CloseRequestsAt => PressureLevel.CloseRequests,
            >= RejectRequestsAt => PressureLevel.RejectRequests,
            >= DropCachesAt => PressureLevel.DropCaches,
            _ => PressureLevel.None,
        };

    /// <summary>Takes a new measurement, and closes requests if the level demands it.</summary>
    public void Update(double share, IEnumerable<QueueClient> clients)
    {
        Share = share;
        if (Level < PressureLevel.RejectRequests)
        {
            _openCountMax = int.MaxValue;
            return;
        }

        // Clients with a token are spared while the anonymous clients have more requests open than any of them.
        var byAnonymity = clients.ToLookup(static it => it.IsAnonymous);
        var most = byAnonymity[false].Select(static it => it.OpenCount).DefaultIfEmpty().Max();
        var anonymous = byAnonymity[true].Sum(static it => it.OpenCount);
        _openCountMax = anonymous > most ? int.MaxValue : Math.Max(OpenCountFree, most / 2);
        _rejectsAllStreams = Level == PressureLevel.CloseRequests || Math.Max(anonymous, most) < OpenCountFree;
        if (Level == PressureLevel.CloseRequests)
        {
            foreach (
                var client in byAnonymity[true].Concat(byAnonymity[false].Where(it => it.OpenCount >= _openCountMax))
            )
            {
                client.CloseNewerHalf();
            }
        }
    }

    /// <summary>Whether a new request must be rejected.</summary>
    internal bool Sheds(QueueClient client, RequestKind kind) =>
        Share >= RejectRequestsAt
        && kind switch
        {
            RequestKind.Read => client.IsAnonymous || client.OpenCount >= _openCountMax,
            RequestKind.Stream => _rejectsAllStreams || Sheds(client, RequestKind.Read),
            RequestKind.Brief => client.IsAnonymous,
            RequestKind.LocalRegistration => true,
            _ => false,
        };
}
