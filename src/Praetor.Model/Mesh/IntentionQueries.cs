using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The request of <c>Intention.List</c>.</summary>
[WireRecord]
public sealed partial record IntentionListRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// Whether the table from before Consul 1.9 is listed. A secondary datacenter waits until it is empty.
    /// </summary>
    public bool Legacy { get; init; }
}

/// <summary>The request of <c>Intention.Get</c>, <c>Match</c> and <c>Check</c>; each reads its own fields.</summary>
[WireRecord]
public sealed partial record IntentionQueryRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>Names the intention to get, unless <see cref="Exact"/> does.</summary>
    public string IntentionID { get; init; } = "";

    public IntentionQueryExact? Exact { get; init; }

    public IntentionQueryMatch? Match { get; init; }

    public IntentionQueryCheck? Check { get; init; }
}

/// <summary>
/// A source and a destination. Their namespaces and partitions have no effect in the community edition.
/// </summary>
public abstract record IntentionEnds
{
    public string SourceNS { get; init; } = "";

    public string SourceName { get; init; } = "";

    public string SourcePartition { get; init; } = "";

    public string DestinationNS { get; init; } = "";

    public string DestinationName { get; init; } = "";

    public string DestinationPartition { get; init; } = "";
}

/// <summary>Identifies one intention by its services. A <c>*</c> is matched literally.</summary>
[WireRecord]
public sealed partial record IntentionQueryExact : IntentionEnds
{
    /// <summary>Empty for a source in this cluster.</summary>
    public string SourcePeer { get; init; } = "";

    public string SourceSamenessGroup { get; init; } = "";
}

/// <summary>A connection to check against the intentions.</summary>
[WireRecord]
public sealed partial record IntentionQueryCheck : IntentionEnds
{
    /// <summary>Only <c>consul</c> is supported.</summary>
    public string SourceType { get; init; } = "";
}

/// <summary>The services whose intentions are asked for.</summary>
[WireRecord]
public sealed partial record IntentionQueryMatch
{
    public const string BySource = "source";
    public const string ByDestination = "destination";

    /// <summary>How the services are matched: <see cref="BySource"/> or <see cref="ByDestination"/>.</summary>
    public string Type { get; init; } = "";

    public IReadOnlyList<IntentionMatchEntry>? Entries { get; init; }

    /// <summary>Has no effect in the community edition.</summary>
    public bool WithSamenessGroups { get; init; }

    /// <summary>
    /// Sets the namespace, as Consul's agents do. Without it, a Consul 1.7 server finds no intentions, not even those
    /// that deny.
    /// </summary>
    public static IntentionQueryMatch ForDestination(string service) =>
        new() { Type = ByDestination, Entries = [new() { Namespace = Intention.DefaultNamespace, Name = service }] };
}

/// <summary>One service of an <see cref="IntentionQueryMatch"/>.</summary>
[WireRecord]
public sealed partial record IntentionMatchEntry
{
    public string Partition { get; init; } = "";

    /// <summary>Empty or <c>default</c>. Any other value is rejected.</summary>
    public string Namespace { get; init; } = "";

    public string Name { get; init; } = "";
}

/// <summary>The reply of <c>Intention.Get</c> and <c>Intention.List</c>.</summary>
[WireRecord]
public sealed partial record IndexedIntentions : QueryMeta
{
    public IReadOnlyList<Intention>? Intentions { get; init; }

    /// <summary>
    /// Where a list is from: <c>config</c> entries or the <c>legacy</c> table. Empty for a single intention.
    /// </summary>
    public string DataOrigin { get; init; } = "";
}

/// <summary>The reply of <c>Intention.Match</c>.</summary>
[WireRecord]
public sealed partial record IndexedIntentionMatches : QueryMeta
{
    /// <summary>
    /// The intentions of each requested service, in order of precedence. A list may be null or empty.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<Intention>?>? Matches { get; init; }
}

/// <summary>The reply of <c>Intention.Check</c>.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record IntentionCheckResponse
{
    /// <summary>Whether the source may connect to the destination.</summary>
    public bool Allowed { get; init; }
}
