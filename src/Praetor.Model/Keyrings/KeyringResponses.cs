using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Keyrings;

/// <summary>The results of a keyring operation in all gossip pools.</summary>
[WireRecord]
public sealed partial record KeyringResponses : QueryMeta
{
    /// <summary>One result for each pool, with the WAN pool first.</summary>
    public IReadOnlyList<KeyringResponse>? Responses { get; init; }
}
