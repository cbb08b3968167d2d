using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>Changes intentions: the request of <c>Intention.Apply</c>, and log entry 12.</summary>
[WireRecord]
public sealed partial record IntentionRequest : WriteRequest, IServerRequest
{
    /// <summary>Adds an intention, and gives it an ID.</summary>
    public const string Create = "create";

    /// <summary>Replaces the intention that has an ID.</summary>
    public const string Update = "update";

    /// <summary>Adds or replaces the intention between two services, which has no ID afterwards.</summary>
    public const string Upsert = "upsert";

    /// <summary>Deletes the intention with an ID, or else the one between two services.</summary>
    public const string Delete = "delete";

    /// <summary>Deletes all legacy intentions from before Consul 1.9, and records that none remain.</summary>
    public const string DeleteAll = "delete-all";

    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    public string Op { get; init; } = "";

    /// <summary>
    /// The requested intention. In the Raft log, it is a row of the legacy table, or null if the entry has a mutation.
    /// </summary>
    public StoredRecord<Intention>? Intention { get; init; }

    /// <summary>A change of a config entry; null for all other operations.</summary>
    public IntentionMutation? Mutation { get; init; }
}

/// <summary>
/// Changes one source of a <c>service-intentions</c> entry, which is named by its ID or by the two services.
/// </summary>
[WireRecord]
public sealed partial record IntentionMutation
{
    /// <summary>
    /// The <see cref="IntentionSource.LegacyID"/> of the source, or empty if the two services identify it.
    /// </summary>
    public string ID { get; init; } = "";

    public ServiceName Destination { get; init; } = ServiceName.Empty;

    public ServiceName Source { get; init; } = ServiceName.Empty;

    /// <summary>The new source; null for a deletion.</summary>
    public StoredRecord<IntentionSource>? Value { get; init; }
}
