using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>The state hashes of all servers at one Raft index. Consul does not have this record.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record StateComparison
{
    /// <summary>The index of the log entry after which the states were hashed.</summary>
    public ulong Index { get; init; }

    /// <summary>The servers, in the order of the Raft configuration.</summary>
    public IReadOnlyList<ServerState>? Servers { get; init; }
}

/// <summary>The hash of a server's state.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ServerState
{
    /// <inheritdoc cref="RaftServerEntry.ID"/>
    public string ID { get; init; } = "";

    /// <inheritdoc cref="RaftServerEntry.Node"/>
    public string Node { get; init; } = "";

    /// <inheritdoc cref="RaftServerEntry.Address"/>
    public string Address { get; init; } = "";

    /// <summary>
    /// The SHA-256 hash of the server's whole state, in hexadecimal. The hash is empty if the server did not respond.
    /// </summary>
    public string Hash { get; init; } = "";

    /// <summary>The hash of each table. The keys are the record types that <c>snapshot inspect</c> prints.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Tables { get; init; }

    /// <summary>The reason why the server returned no hash.</summary>
    [JsonField(OmitEmpty = true)]
    public string Error { get; init; } = "";
}
