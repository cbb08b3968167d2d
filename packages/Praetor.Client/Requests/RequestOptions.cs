namespace Praetor.Client;

/// <summary>What one call does differently from its client.</summary>
/// <remarks>
/// A method throws an <see cref="ArgumentException"/> before any request if its endpoint lacks an option that is set,
/// or if the options have the class of another operation.
/// </remarks>
public class RequestOptions
{
    /// <summary>Creates the default options.</summary>
    public RequestOptions() { }

    private protected RequestOptions(RequestOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.BelongsToOperation && options.GetType() != GetType())
        {
            throw new ArgumentException(
                $"{options.GetType().Name} belongs to another operation. Pass {GetType().Name} instead.",
                nameof(options)
            );
        }

        Token = options.Token;
        Datacenter = options.Datacenter;
        Timeout = options.Timeout;
        AgentAddress = options.AgentAddress;
        IsRenewal = options.IsRenewal;
    }

    /// <summary>The ACL token; null means the client's.</summary>
    public string? Token { get; set; }

    /// <summary>The datacenter (<c>?dc</c>); null means the client's.</summary>
    public string? Datacenter { get; set; }

    /// <summary>Replaces <see cref="PraetorClientOptions.Timeout"/>.</summary>
    public TimeSpan? Timeout { get; set; }

    /// <summary>
    /// Sends the call only to this agent, which must be one of the client's addresses. If null, the calls of
    /// <see cref="AgentClient"/> go to the first address, and other calls go to any address that works.
    /// </summary>
    public Uri? AgentAddress { get; set; }

    /// <summary>Whether a lock depends on this request, so that it must not wait behind others.</summary>
    internal bool IsRenewal { get; set; }

    /// <summary>Whether the class has properties that only its own methods use.</summary>
    internal virtual bool BelongsToOperation => false;

    /// <summary>Adds the parameters that only one operation has.</summary>
    internal virtual ApiRequest AddTo(ApiRequest request) => request;
}

/// <summary>The options of a read.</summary>
public class QueryOptions : RequestOptions
{
    private TimeSpan? _waitTime;

    /// <summary>Creates the default options.</summary>
    public QueryOptions() { }

    private protected QueryOptions(QueryOptions options)
        : base(options)
    {
        Consistency = options.Consistency;
        WaitIndex = options.WaitIndex;
        _waitTime = options._waitTime;
        MaxStale = options.MaxStale;
        UseCache = options.UseCache;
        CacheMaxAge = options.CacheMaxAge;
        CacheStaleIfError = options.CacheStaleIfError;
        Reservation = options.Reservation;
    }

    /// <summary>Which server may respond.</summary>
    public Consistency Consistency { get; set; }

    /// <summary>
    /// Unless 0, the agent responds when the result's index is above this one, or after <see cref="WaitTime"/>
    /// (<c>?index</c>).
    /// </summary>
    public ulong WaitIndex { get; set; }

    /// <summary>
    /// The longest wait (<c>?wait</c>), up to 10 minutes. One minute by default; an agent that hangs is noticed only
    /// after it. Zero or a negative value selects the default.
    /// </summary>
    public TimeSpan WaitTime
    {
        get => _waitTime is { Ticks: > 0 } wait ? wait : TimeSpan.FromMinutes(1);
        set => _waitTime = value;
    }

    /// <summary>
    /// Allows a stale read, but repeats the read at the leader if the responding server has not heard from the leader
    /// for longer than this time (<c>?max_stale</c>).
    /// </summary>
    public TimeSpan? MaxStale { get; set; }

    /// <summary>
    /// Lets the agent respond from its cache (<c>?cached</c>). See <see cref="QueryResult{T}.CacheAge"/>.
    /// </summary>
    public bool UseCache { get; set; }

    /// <summary>
    /// With <see cref="UseCache"/>, the agent fetches a result again if it is older than this time (<c>max-age</c>).
    /// </summary>
    public TimeSpan? CacheMaxAge { get; set; }

    /// <summary>
    /// With <see cref="UseCache"/>, the agent returns a result up to this age if it cannot reach the servers
    /// (<c>stale-if-error</c>).
    /// </summary>
    public TimeSpan? CacheStaleIfError { get; set; }

    /// <summary>The place that the watch or lock keeps between its queries.</summary>
    internal ConnectionReservation? Reservation { get; set; }

    internal bool HasWaitTime => _waitTime is not null;

    internal bool IsWaiting => WaitIndex > 0 || Reservation is not null;

    internal QueryOptions After(ulong index, ConnectionReservation? reservation = null)
    {
        var copy = (QueryOptions)MemberwiseClone();
        copy.WaitIndex = index;
        copy.Reservation ??= reservation;
        return copy;
    }
}

/// <summary>How current the response to a read must be.</summary>
public enum Consistency
{
    /// <summary>The leader responds. Just after an election, the former leader may respond.</summary>
    Default,

    /// <summary>Any server responds, even without a leader (<c>?stale</c>).</summary>
    Stale,

    /// <summary>The response has every write that was acknowledged before (<c>?consistent</c>).</summary>
    Consistent,

    /// <summary>
    /// Like <see cref="Default"/>, even if the agent has <c>discovery_max_stale</c> (<c>?leader</c>).
    /// </summary>
    Leader,
}
