namespace Praetor.Mesh.Entries;

/// <summary>
/// What a leader demands of the chains of a write before it proposes it, beyond the checks that every server makes when it applies the log.
/// The default demands nothing.
/// </summary>
/// <param name="BoundsCost">Whether the chains that depend on the write must be cheap to compile.</param>
/// <param name="HasConsulServers">Whether servers of Consul will compile them too.</param>
public readonly record struct ChainLimits(bool BoundsCost, bool HasConsulServers)
{
    /// <summary>For one chain: a router with 2,000 routes, or some 20 ms of the compiler.</summary>
    public const int BytesMax = 2 * 1024 * 1024;

    /// <summary>For all chains that depend on one write. It leaves room for a service to which hundreds of routers lead.</summary>
    public const int SumBytesMax = 8 * BytesMax;
}
