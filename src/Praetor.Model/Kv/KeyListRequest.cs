using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>Reads names of keys (<c>KVS.ListKeys</c>).</summary>
[WireRecord]
public sealed partial record KeyListRequest : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>What the keys begin with.</summary>
    public ByteString Prefix { get; init; }

    /// <summary>
    /// Keys are truncated after the first separator that follows the prefix. If it is empty, whole keys are returned.
    /// Consul spells the field <c>Seperator</c>.
    /// </summary>
    [FieldName("Seperator")]
    public ByteString Separator { get; init; }
}
