using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Journal;

/// <summary>Removes a key's past values from the journals of all servers.</summary>
[WireRecord]
public sealed partial record JournalPurgeRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public ByteString Key { get; init; }

    /// <summary>Whether the key is a prefix.</summary>
    public bool Recurse { get; init; }
}
