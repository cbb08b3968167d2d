using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;

namespace Praetor.Model.ChangeStreams;

/// <summary>The records of one event of the change stream.</summary>
[WireRecord]
public sealed partial record ChangeSet
{
    /// <summary>The Raft index of the change or of the state.</summary>
    public ulong Index { get; init; }

    public IReadOnlyList<DirEntry>? Entries { get; init; }

    public IReadOnlyList<ByteString>? DeletedKeys { get; init; }

    public IReadOnlyList<CheckServiceNode>? Instances { get; init; }

    public IReadOnlyList<DeletedInstance>? DeletedInstances { get; init; }

    /// <summary>The estimated memory of the lists. It is 0 only if all lists are empty.</summary>
    public long Bytes { get; init; }
}

/// <summary>Identifies an instance that a service no longer has.</summary>
[WireRecord]
public sealed partial record DeletedInstance
{
    public string Node { get; init; } = "";

    public string ServiceID { get; init; } = "";
}
