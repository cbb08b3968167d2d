using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>
/// Part of every read: the caller's token, how fresh the reply must be, and how long to wait for a change.
/// </summary>
public abstract record QueryOptions : IServerRequest
{
    /// <summary>The secret of the caller's token; empty for the anonymous token.</summary>
    public string Token { get; init; } = "";

    /// <summary>Blocks the query until the index exceeds this value. With 0, the query does not block.</summary>
    public ulong MinQueryIndex { get; init; }

    /// <summary>How long the query may block.</summary>
    public GoDuration MaxQueryTime { get; init; }

    /// <summary>Whether any server may respond, not only the leader.</summary>
    public bool AllowStale { get; init; }

    /// <summary>Whether the leader must make sure that it still leads.</summary>
    public bool RequireConsistent { get; init; }

    /// <summary>The value of <see cref="QueryMeta.ConsistencyLevel"/> in the reply.</summary>
    public string ConsistencyLevel =>
        RequireConsistent ? "consistent"
        : AllowStale ? "stale"
        : "leader";

    /// <summary>Whether the agent may respond from its cache.</summary>
    public bool UseCache { get; init; }

    /// <summary>How far behind the leader a stale reply may be, or 0 for no limit.</summary>
    public GoDuration MaxStaleDuration { get; init; }

    /// <summary>The maximum age of a cached reply, or 0 for no limit.</summary>
    public GoDuration MaxAge { get; init; }

    /// <summary>Whether a cached reply must be fetched again.</summary>
    public bool MustRevalidate { get; init; }

    /// <summary>The maximum age of a cached reply when no server can be reached.</summary>
    public GoDuration StaleIfError { get; init; }

    /// <summary>An expression that elements of the reply must match.</summary>
    public string Filter { get; init; } = "";

    /// <summary>Whether the reply may omit its content if nothing has changed.</summary>
    public bool AllowNotModifiedResponse { get; init; }

    /// <summary>
    /// Asks the leader not to wait if the result's index is below <see cref="MinQueryIndex"/>, as it is after the
    /// servers were rebuilt. Consul lacks this field and ignores it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public bool ReturnIfIndexIsLower { get; init; }
}
