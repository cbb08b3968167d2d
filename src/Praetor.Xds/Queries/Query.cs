using Praetor.Acl.Authorizer;
using Praetor.Agent;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Queries;

/// <summary>A query, whatever the type of its answer.</summary>
internal interface IQuery
{
    /// <summary>
    /// Whether another datacenter may have to answer, or a filter may be costly. Proxies do not wait long for it, and
    /// go on without it.
    /// </summary>
    bool MayBeSlow { get; }

    /// <summary>How long a new value is held back, because another one is known to follow it.</summary>
    TimeSpan DelayOf(object before, object after);

    /// <summary>Answers at once for the index 0, and otherwise when there is news.</summary>
    ValueTask<RpcResult<QueryResult>> FetchAsync(QueryContext context, CancellationToken cancellationToken);
}

/// <summary>A fact that comes from the servers or the agent, and is followed for as long as a part reads it.</summary>
internal abstract record Query<T> : NodeKey<T>, IQuery
    where T : class
{
    public virtual bool MayBeSlow => false;

    public virtual TimeSpan DelayOf(object before, object after) => TimeSpan.Zero;

    public abstract ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    );
}

/// <summary>One answer to a query.</summary>
/// <param name="Index">What the next query waits beyond.</param>
/// <param name="Value">Of the query's type.</param>
/// <param name="IsFiltered">Whether something is left out that the token may not read.</param>
internal readonly record struct QueryResult(ulong Index, object Value, bool IsFiltered = false)
{
    /// <inheritdoc cref="IndexedCheckServiceNodes.SnapshotAt"/>
    public long SnapshotAt { get; init; }
}

/// <summary>What a query is asked with.</summary>
/// <param name="Agent">The way to servers, leaves and local services.</param>
/// <param name="Time">The clock.</param>
/// <param name="Token">The secret whose rights apply.</param>
/// <param name="Index">That of the last answer; 0 for none.</param>
internal sealed record QueryContext(LocalAgent Agent, TimeProvider Time, string Token, ulong Index)
{
    /// <summary>As Consul's agents; the servers end the wait earlier if they are configured so.</summary>
    public static readonly GoDuration WaitMax = GoDuration.FromSeconds(600);

    /// <summary>
    /// The token's rights, if the answer is kept for it alone; null if other tokens share the answer.
    /// </summary>
    public Authorizer? SoleReader { get; init; }

    public string Datacenter => Agent.Config.Node.Datacenter;

    /// <summary>Calls a server with the token and the index, and keeps of the reply what proxies need.</summary>
    public async ValueTask<RpcResult<QueryResult>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        Func<TReply, object> valueOf,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        var waiting = request with { Token = Token, MinQueryIndex = Index, MaxQueryTime = WaitMax };
        if (!(await Agent.Server.CallAsync(method, waiting, cancellationToken)).TryGet(out var reply, out var error))
        {
            return error;
        }

        return new QueryResult(Math.Max(reply.Index, 1), valueOf(reply), reply.ResultsFilteredByAcls)
        {
            SnapshotAt = (reply as IndexedCheckServiceNodes)?.SnapshotAt ?? 0,
        };
    }

    /// <summary>The token is a secret.</summary>
    public override string ToString() => nameof(QueryContext);
}
