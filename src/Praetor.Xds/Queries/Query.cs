using Praetor.Acl.Authorizer;
using Praetor.Agent;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Queries;

/// <summary>Lets the runner execute a <see cref="Query{T}"/> without knowing the type of its value.</summary>
internal interface IQuery
{
    /// <summary>
    /// Whether the query may go to another datacenter, or may have a costly filter. Proxies wait only briefly for such
    /// a query, and then continue without it.
    /// </summary>
    bool MayBeSlow { get; }

    /// <summary>Returns how long to delay a new value because a related change is expected to follow.</summary>
    TimeSpan ChooseDelay(object before, object after);

    /// <summary>Returns immediately if the index is 0. Otherwise it blocks until the data changes.</summary>
    ValueTask<RpcResult<QueryResult>> FetchAsync(QueryContext context, CancellationToken cancellationToken);
}

/// <summary>
/// The key of a node whose value comes from the servers or from the agent. The query runs for as long as another node
/// reads it.
/// </summary>
internal abstract record Query<T> : NodeKey<T>, IQuery
    where T : class
{
    public virtual bool MayBeSlow => false;

    public virtual TimeSpan ChooseDelay(object before, object after) => TimeSpan.Zero;

    public abstract ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    );
}

/// <summary>A query whose value is a list. The value is unchanged if it has equal items in the same order.</summary>
internal abstract record ListQuery<T> : Query<IReadOnlyList<T>>
{
    protected sealed override bool IsSameValue(IReadOnlyList<T> before, IReadOnlyList<T> after) =>
        before.SequenceEqual(after);
}

/// <summary>The result of one execution of a query.</summary>
/// <param name="Index">The index that the next blocking query waits on.</param>
/// <param name="Value">The value, which has the query's type.</param>
/// <param name="IsFiltered">Whether ACLs have removed results that the token may not read.</param>
internal readonly record struct QueryResult(ulong Index, object Value, bool IsFiltered = false)
{
    /// <inheritdoc cref="IndexedCheckServiceNodes.SnapshotAt"/>
    public long SnapshotAt { get; init; }
}

/// <summary>Provides the agent, the ACL token and the index for one execution of a query.</summary>
/// <param name="Agent">Gives access to the servers, the leaf certificates and the local services.</param>
/// <param name="Time">The clock.</param>
/// <param name="Token">The secret of the ACL token whose permissions apply.</param>
/// <param name="Index">The index of the last result, or 0 if there is none.</param>
internal sealed record QueryContext(LocalAgent Agent, TimeProvider Time, string Token, ulong Index)
{
    /// <summary>The same wait as in Consul's agents. Servers may be configured with a lower limit.</summary>
    public static readonly GoDuration WaitMax = GoDuration.FromSeconds(600);

    /// <summary>
    /// The token's permissions if only this token reads the result. Null if other tokens share the result.
    /// </summary>
    public Authorizer? SoleReader { get; init; }

    public string Datacenter => Agent.Config.Node.Datacenter;

    /// <summary>
    /// Calls a server with the token and the index, and extracts the data that proxies need from the reply.
    /// </summary>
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

    /// <summary>Omits the fields, because the token is a secret.</summary>
    public override string ToString() => nameof(QueryContext);
}
