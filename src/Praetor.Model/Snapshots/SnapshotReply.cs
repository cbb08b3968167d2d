using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Snapshots;

/// <summary>Precedes the archive that a server sends.</summary>
[WireRecord]
public sealed partial record SnapshotReply : QueryMeta
{
    /// <summary>Why the request failed; empty if it did not.</summary>
    public string Error { get; init; } = "";

    /// <summary>The name of the error's code. Consul does not send this field, and ignores it.</summary>
    [WireField(OmitEmpty = true)]
    public string PraetorErrorCode { get; init; } = "";
}
