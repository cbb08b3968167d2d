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

    /// <summary>Deletes all intentions of the form from before Consul 1.9, and notes that there are none.</summary>
    public const string DeleteAll = "delete-all";

    /// <summary>Where the request was to be answered.</summary>
    public string Datacenter { get; init; } = "";

    public string Op { get; init; } = "";

    /// <summary>What a caller asks for. In the log it is a row of the old table, and null beside a mutation.</summary>
    public StoredRecord<Intention>? Intention { get; init; }

    /// <summary>A change of a configuration entry; null for all other operations.</summary>
    public IntentionMutation? Mutation { get; init; }
}

/// <summary>
/// Changes one source of a <c>service-intentions</c> entry, which is named by its ID or by the two services.
/// </summary>
[WireRecord]
public sealed partial record IntentionMutation
{
    /// <summary>The <see cref="IntentionSource.LegacyID"/> of the source; empty if the services name it.</summary>
    public string ID { get; init; } = "";

    public ServiceName Destination { get; init; } = ServiceName.Empty;

    public ServiceName Source { get; init; } = ServiceName.Empty;

    /// <summary>The new source; null for a deletion.</summary>
    public StoredRecord<IntentionSource>? Value { get; init; }
}
