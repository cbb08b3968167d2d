using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;

namespace Praetor.Model.Transactions;

/// <summary>The result of one operation. One of the members is set.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record TxnResult
{
    /// <summary>The KV entry, for an operation on the KV store.</summary>
    [JsonField(OmitEmpty = true)]
    public DirEntry? KV { get; init; }

    /// <summary>The node, for an operation on a node.</summary>
    [JsonField(OmitEmpty = true)]
    public Node? Node { get; init; }

    /// <summary>The service instance, for an operation on a service.</summary>
    [JsonField(OmitEmpty = true)]
    public NodeService? Service { get; init; }

    /// <summary>The health check, for an operation on a check.</summary>
    [JsonField(OmitEmpty = true)]
    public HealthCheck? Check { get; init; }
}
