using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>A read request that applies to a whole datacenter.</summary>
[WireRecord]
public sealed partial record DCSpecificRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Only nodes with all of these metadata pairs.</summary>
    public IReadOnlyDictionary<string, string>? NodeMetaFilters { get; init; }

    /// <summary>Where the read comes from.</summary>
    public QuerySource Source { get; init; } = QuerySource.Empty;

    /// <summary>The peer whose imported data is read, or empty for local data.</summary>
    public string PeerName { get; init; } = "";
}
