using Praetor.Model.Catalog;

namespace Praetor.Xds.Queries;

/// <summary>The instances that a query has found, in the order of its reply.</summary>
/// <param name="Service">The service that was looked up.</param>
/// <param name="Datacenter">The datacenter of the instances.</param>
/// <param name="All">Both healthy and unhealthy instances.</param>
internal sealed record Instances(string Service, string Datacenter, IReadOnlyList<Instance> All)
{
    /// <summary>Set only for a peer's service that has an instance.</summary>
    public PeerTerms? Terms { get; init; }

    /// <summary>Whether ACLs have hidden instances. Set only for the instances behind a terminating gateway.</summary>
    public bool IsIncomplete { get; init; }

    public static Instances Create(
        string service,
        string datacenter,
        QueryContext context,
        IEnumerable<CheckServiceNode>? found
    )
    {
        var isRemote = datacenter != context.Datacenter;
        return new(
            service,
            datacenter,
            [.. (found ?? []).Select(instance => Instance.Create(instance, service, isRemote))]
        );
    }

    public bool Equals(Instances? other) =>
        other is not null
        && (Service, Datacenter, Terms, IsIncomplete)
            == (other.Service, other.Datacenter, other.Terms, other.IsIncomplete)
        && All.SequenceEqual(other.All);

    public override int GetHashCode() => HashCode.Combine(Service, Datacenter, All.Count);
}

/// <summary>
/// Holds the fields of an instance that proxies use. Most changes in the catalog, such as a new check output, leave
/// this record equal and wake no stream.
/// </summary>
internal sealed record Instance
{
    // Longer strings are dropped, because they are not IP addresses and each subset would repeat them.
    private const int IPLengthMax = 45;

    // RFC 1035 section 2.3.4. A longer address is treated as empty.
    private const int HostLengthMax = 255;

    /// <summary>
    /// An IP address or a host name; the <c>wan</c> address if the instance is in another datacenter.
    /// </summary>
    public required string Host { get; init; }

    public required int Port { get; init; }

    /// <summary>The worst status of the instance's service checks and node checks.</summary>
    public string Health { get; init; } = HealthStatus.Passing;

    /// <summary>The load balancing weight for the instance's current health status.</summary>
    public int Weight { get; init; } = 1;

    /// <summary>The virtual IP that the servers have assigned to the service, or empty.</summary>
    public string VirtualIP { get; init; } = "";

    /// <summary>The tagged address <c>virtual</c>, such as that of a Kubernetes service; empty for none.</summary>
    public string PlatformIP { get; init; } = "";

    /// <summary>Whether transparent proxies may dial the instance's own address directly.</summary>
    public bool IsDialedDirectly { get; init; }

    /// <summary>Whether a terminating gateway stands in for the service's own instances.</summary>
    public bool IsTerminatingGateway { get; init; }

    /// <summary>The instance's locality, which defaults to that of its node.</summary>
    public Place Place { get; init; } = Place.Unknown;

    /// <param name="found">The instance from the catalog.</param>
    /// <param name="service">
    /// The queried service. For a terminating gateway, this differs from the instance's own service.
    /// </param>
    /// <param name="isRemote">Whether the instance and the proxy are in different datacenters.</param>
    public static Instance Create(CheckServiceNode found, string service, bool isRemote)
    {
        var (node, own) = (found.Node ?? Node.Empty, found.Service ?? NodeService.Empty);
        var (host, port) = InstanceAddress.Get(found, isRemote);
        var health =
            !InstanceFilter.IsNotCritical(found) ? HealthStatus.Critical
            : InstanceFilter.IsPassing(found) ? HealthStatus.Passing
            : HealthStatus.Warning;
        return new Instance
        {
            Host = host.Length <= HostLengthMax ? host : "",
            Port = port,
            Health = health,
            Weight =
                found.Checks?.Any(static check => check.Status == HealthStatus.Warning) == true
                    ? own.Weights?.Warning ?? 1
                    : own.Weights?.Passing ?? 1,
            VirtualIP = Tagged(
                own.Kind == ServiceKinds.TerminatingGateway ? $"consul-virtual:{service}" : "consul-virtual"
            ),
            PlatformIP = own.Kind == ServiceKinds.TerminatingGateway ? "" : Tagged("virtual"),
            IsDialedDirectly = own.Proxy.TransparentProxy.DialedDirectly,
            IsTerminatingGateway = own.Kind == ServiceKinds.TerminatingGateway,
            Place = Place.FromLocality(own.Locality ?? node.Locality),
        };

        string Tagged(string tag) =>
            own.TaggedAddresses?.GetValueOrDefault(tag)?.Address is { Length: <= IPLengthMax } address ? address : "";
    }
}
