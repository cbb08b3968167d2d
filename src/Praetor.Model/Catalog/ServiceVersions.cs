using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>
/// Requests the versions of the <c>Health.ServiceNodes</c> replies for several services, without the instances. It
/// never blocks.
/// </summary>
[WireRecord]
public sealed partial record ServiceVersionsRequest : QueryOptions, IServerRequest
{
    /// <summary>More services than the applications of one node usually call. A larger request is rejected.</summary>
    public const int ServicesMax = 256;

    public IReadOnlyList<string>? Services { get; init; }
}

/// <summary>The reply of <c>Praetor.ServiceVersions</c>.</summary>
[WireRecord]
public sealed partial record ServiceVersions : QueryMeta
{
    /// <summary>
    /// Omits each service whose reply would be empty, or would say that instances were filtered by ACLs.
    /// </summary>
    public IReadOnlyList<ServiceVersion>? Services { get; init; }
}

/// <summary>Identifies one reply about the health of a service.</summary>
[WireRecord]
public sealed partial record ServiceVersion
{
    public string Name { get; init; } = "";

    public ulong Index { get; init; }

    /// <summary>How many instances the caller may read. A change of permissions does not change the index.</summary>
    public int Instances { get; init; }
}
