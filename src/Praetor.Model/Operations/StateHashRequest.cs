using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>Asks a server for the hash of its state at a checkpoint (<c>Praetor.TableHashes</c>).</summary>
[WireRecord]
public sealed partial record StateHashRequest : WriteRequest, IServerRequest
{
    /// <summary>Left empty, so that the receiving server handles the request itself.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The index of the checkpoint.</summary>
    public ulong Index { get; init; }
}

/// <summary>The reply to a <see cref="StateHashRequest"/>.</summary>
[WireRecord]
public sealed partial record TableHashes
{
    /// <summary>Raise this number whenever the same state gets other hashes.</summary>
    public const int CurrentMethod = 1;

    /// <summary>Only hashes with the same method can be compared. Praetor 1.0.0 has the method 0.</summary>
    public int Method { get; init; }

    /// <summary>The hash of all hashes in <see cref="Tables"/>.</summary>
    public string Hash { get; init; } = "";

    /// <inheritdoc cref="ServerState.Tables"/>
    public IReadOnlyDictionary<string, string>? Tables { get; init; }
}
