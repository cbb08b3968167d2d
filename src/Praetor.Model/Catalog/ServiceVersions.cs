using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>
/// Asks what <c>Health.ServiceNodes</c> would answer for several services, without the instances. It never waits.
/// </summary>
[WireRecord]
public sealed partial record ServiceVersionsRequest : QueryOptions, IServerRequest
{
    /// <summary>More than the applications of one machine usually call. A request with more is refused.</summary>
    public const int ServicesMax = 256;

    public IReadOnlyList<string>? Services { get; init; }
}

/// <summary>The reply of <c>Praetor.ServiceVersions</c>.</summary>
[WireRecord]
public sealed partial record ServiceVersions : QueryMeta
{
    /// <summary>
    /// Lacks each service whose answer would be empty, or would say that instances were filtered by ACLs.
    /// </summary>
    public IReadOnlyList<ServiceVersion>? Services { get; init; }
}

/// <summary>Identifies one answer about the health of a service.</summary>
[WireRecord]
public sealed partial record ServiceVersion
{
    public string Name { get; init; } = "";

    public ulong Index { get; init; }

    /// <summary>How many instances the caller may read. A change of rights does not change the index.</summary>
    public int Instances { get; init; }
}
