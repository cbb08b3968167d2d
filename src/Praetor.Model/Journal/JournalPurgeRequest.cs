using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Journal;

/// <summary>Makes all servers forget the values that a key has had.</summary>
[WireRecord]
public sealed partial record JournalPurgeRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public ByteString Key { get; init; }

    /// <summary>Whether the key is a prefix.</summary>
    public bool Recurse { get; init; }
}
