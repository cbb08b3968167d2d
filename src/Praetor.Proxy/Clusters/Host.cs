using System.Net;
using System.Runtime.CompilerServices;

namespace Praetor.Proxy.Clusters;

/// <summary>
/// One address of a cluster, with what the proxy has seen of it. It outlives changes of the other addresses, and of its
/// own weight and health.
/// </summary>
internal sealed class Host(UpstreamCluster cluster, EndPoint address)
{
    private static readonly StrongBox<long> Count = new();

    private int _active;

    public UpstreamCluster Cluster => cluster;

    public EndPoint Address => address;

    /// <summary>The address as logs show it, and as hashes take it.</summary>
    public string Name { get; } = address is DnsEndPoint named ? $"{named.Host}:{named.Port}" : $"{address}";

    /// <summary>
    /// The beginning of the URLs of its requests, by which the HTTP/2 client keeps its connections apart. No other host
    /// has it, so a connection that was verified for one cluster never serves another at the same address.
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
