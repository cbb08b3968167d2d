using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>Changes intentions (log entry 12).</summary>
[WireRecord]
public sealed partial record IntentionRequest : WriteRequest
{
    /// <summary>Deletes all intentions of the form from before Consul 1.9, and notes that there are none.</summary>
    public const string DeleteAll = "delete-all";

    /// <summary>Where the request was to be answered.</summary>
    public string Datacenter { get; init; } = "";

    public string Op { get; init; } = "";

    /// <summary>An intention of the old form; null for the present one.</summary>
    public StoredRecord<Intention>? Intention { get; init; }

    /// <summary>A change of a configuration entry; null for all other operations.</summary>
    public IntentionMutation? Mutation { get; init; }
}

/// <summary>Changes one source of a <c>service-intentions</c> entry, which is named by its ID or by the two services.</summary>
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
