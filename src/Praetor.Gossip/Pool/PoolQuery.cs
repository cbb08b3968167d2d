namespace Praetor.Gossip.Pool;

/// <summary>A query to all or some members.</summary>
public sealed record PoolQuery
{
    public required string Name { get; init; }

    public byte[]? Payload { get; init; }

    /// <summary>The names of the members that should respond, or null for all members.</summary>
    public IReadOnlyList<string>? Nodes { get; init; }

    /// <summary>Regular expressions that tags of the members must match; null for none.</summary>
    public IReadOnlyDictionary<string, string>? Tags { get; init; }

    /// <summary>Whether members acknowledge that they received the query.</summary>
    public bool WantsAcks { get; init; }

    /// <summary>Through how many other members each response is also relayed: 0 to 255.</summary>
    public byte RelayFactor { get; init; }

    /// <summary>How long responses are accepted; null for Serf's default, which grows with the pool.</summary>
    public TimeSpan? Timeout { get; init; }
}

/// <summary>The result of a query.</summary>
/// <param name="Error">Why the query was not sent; null if it was.</param>
/// <param name="Members">How many members the pool had when the query was sent.</param>
/// <param name="Acks">The members that acknowledged the query.</param>
/// <param name="Responses">The responses, by member name.</param>
public sealed record QueryResult(
    string? Error,
    int Members,
    IReadOnlyList<string> Acks,
    IReadOnlyList<KeyValuePair<string, byte[]?>> Responses
);
