using System.Net;
using System.Runtime.CompilerServices;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// One address of a cluster, with its load and recent failures. The object survives changes of its weight and health,
/// and changes of the other addresses.
/// </summary>
internal sealed class Host(UpstreamCluster cluster, EndPoint address)
{
    private static readonly StrongBox<long> Count = new();

    private int _active;

    public UpstreamCluster Cluster => cluster;

    public EndPoint Address => address;

    /// <summary>The address as text, for logs and for the hash ring.</summary>
    public string Name { get; } = address is DnsEndPoint named ? $"{named.Host}:{named.Port}" : $"{address}";

    /// <summary>
    /// A unique URL origin, by which .NET's HTTP client pools this host's connections. A connection that was verified
    /// for one cluster therefore never serves another cluster at the same address.
    /// </summary>
    public string Origin { get; } = $"http://host-{Interlocked.Increment(ref Count.Value)}";

    /// <summary>How many connections or requests are open.</summary>
    public int Active => Volatile.Read(ref _active);

    public OutlierRecord Record { get; } = new();

    public void Enter() => Interlocked.Increment(ref _active);

    public void Leave() => Interlocked.Decrement(ref _active);
}

/// <summary>A host as the last load assignment describes it.</summary>
/// <param name="Weight">At least 1.</param>
/// <param name="Priority">Lower numbers are preferred.</param>
internal sealed record Member(Host Host, int Weight, bool IsHealthy, uint Priority);
