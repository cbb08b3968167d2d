namespace Praetor.Client;

/// <summary>What one call does differently from its client.</summary>
public class RequestOptions
{
    /// <summary>The ACL token; null means the client's.</summary>
    public string? Token { get; init; }

    /// <summary>The datacenter (<c>?dc</c>); null means the client's.</summary>
    public string? Datacenter { get; init; }

    /// <summary>Replaces <see cref="PraetorClientOptions.Timeout"/>.</summary>
    public TimeSpan? Timeout { get; init; }
}

/// <summary>The options of a read.</summary>
public sealed class QueryOptions : RequestOptions
{
    /// <summary>Which server may answer.</summary>
    public Consistency Consistency { get; init; }

    /// <summary>
    /// An expression that selects among nodes, instances or checks (<c>?filter</c>), such as
    /// <c>Service.Meta.zone == "a"</c>.
    /// </summary>
    public string? Filter { get; init; }

    /// <summary>
    /// Unless 0, the agent answers when the result's index is above this one, or after <see cref="WaitTime"/>
    /// (<c>?index</c>).
    /// </summary>
    public ulong WaitIndex { get; init; }

    /// <summary>
    /// The longest wait (<c>?wait</c>), up to 10 minutes. One minute by default; an agent that hangs is noticed only
    /// after it.
    /// </summary>
    public TimeSpan WaitTime { get; init; } = TimeSpan.FromMinutes(1);

    internal QueryOptions After(ulong index) =>
        new()
        {
            Token = Token,
            Datacenter = Datacenter,
            Timeout = Timeout,
            Consistency = Consistency,
            Filter = Filter,
            WaitIndex = index,
            WaitTime = WaitTime,
        };
}

/// <summary>How current the answer to a read must be.</summary>
public enum Consistency
{
    /// <summary>The leader answers; just after an election that may be the former one.</summary>
    Default,

    /// <summary>Any server answers, also without a leader (<c>?stale</c>).</summary>
    Stale,

    /// <summary>The answer has every write that was acknowledged before (<c>?consistent</c>).</summary>
    Consistent,
}
