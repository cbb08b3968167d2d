using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>Asks a server for the checksum of a range of its Raft log (<c>Praetor.LogChecksum</c>).</summary>
[WireRecord]
public sealed partial record LogChecksumRequest : WriteRequest, IServerRequest
{
    /// <summary>Left empty, so that the receiving server handles the request itself.</summary>
    public string Datacenter { get; init; } = "";

    public ulong FirstIndex { get; init; }

    public ulong LastIndex { get; init; }
}

/// <summary>Both fields are empty if the server does not have the whole range yet, or no longer has it.</summary>
[WireRecord]
public sealed partial record LogChecksumReply
{
    public string Checksum { get; init; } = "";

    /// <summary>Why the entries cannot be read from the disk.</summary>
    public string ReadError { get; init; } = "";
}
