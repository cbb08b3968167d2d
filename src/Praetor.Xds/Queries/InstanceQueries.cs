using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Queries;

/// <summary>A query for instances, here or in another datacenter.</summary>
/// <param name="Datacenter">Empty for the agent's own; see <see cref="NormalizeDatacenter"/>.</param>
internal abstract record InstancesQuery(string Datacenter) : Query<Instances>
{
    /// <summary>
    /// A token can have other permissions in another datacenter. For example, a local token has none there.
    /// </summary>
    public override bool IsCommon => Datacenter.Length == 0;

    public override bool IsRemote => Datacenter.Length > 0 && !IsCommon;

    public override bool MayBeSlow => Datacenter.Length > 0;

    protected string Place => Datacenter.Length > 0 ? $" in {GoQuote.Quote(Datacenter)}" : "";

    /// <summary>Normalizes a datacenter for use in a query. The local datacenter becomes an empty string.</summary>
    public static string NormalizeDatacenter(string datacenter, AgentSettings agentSettings) =>
        datacenter == agentSettings.Datacenter ? "" : datacenter;

    protected string DatacenterFor(QueryContext context) => Datacenter.Length > 0 ? Datacenter : context.Datacenter;
}

/// <summary>The proxies, native instances and terminating gateways that receive mesh traffic for a service.</summary>
/// <param name="Service">The destination.</param>
/// <param name="Datacenter">Empty for the agent's own.</param>
/// <param name="Filter">The subset's filter. Empty selects all instances.</param>
internal sealed record MeshInstancesQuery(string Service, string Datacenter, string Filter) : InstancesQuery(Datacenter)
{
    /// <summary>Whether to find the service's plain instances instead, which a terminating gateway calls.</summary>
    public bool IsBehindGateway { get; init; }

    public override string Subject =>
        $"the instances of {GoQuote.Quote(Service)}{Place}{(Filter.Length > 0 ? $" where {Filter}" : "")}";

    /// <summary>
    /// A query with a filter may be slow, because the service's owner can write a costly filter. Until the result
    /// determines the cluster type, a gateway's cluster has no endpoints.
    /// </summary>
    public override bool MayBeSlow => base.MayBeSlow || Filter.Length > 0;

    public override long TextLength => Filter.Length;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            HealthMethods.ServiceNodes,
            new ServiceSpecificRequest
            {
                Datacenter = DatacenterFor(context),
                ServiceName = Service,
                Connect = !IsBehindGateway,
                Filter = IsBehindGateway ? Filter : SubsetFilter.WithGateways(Filter),
                AllowStale = true,
            },
            reply =>
                Instances.Create(Service, DatacenterFor(context), context, reply.Nodes) with
                {
                    IsIncomplete = IsBehindGateway && reply.ResultsFilteredByAcls,
                },
            cancellationToken
        );
}

/// <summary>The instances of all mesh gateways of a datacenter.</summary>
internal sealed record MeshGatewaysQuery(string Datacenter) : InstancesQuery(Datacenter)
{
    public override string Subject => $"the mesh gateways{Place}";

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            CatalogMethods.ServiceDump,
            new ServiceDumpRequest
            {
                Datacenter = DatacenterFor(context),
                ServiceKind = ServiceKinds.MeshGateway,
                UseServiceKind = true,
                NodesOnly = true,
                AllowStale = true,
            },
            reply => Instances.Create("", DatacenterFor(context), context, reply.Nodes),
            cancellationToken
        );
}

/// <summary>The terminating gateways of a destination outside the catalog.</summary>
internal sealed record DestinationGatewaysQuery(string Service) : InstancesQuery("")
{
    public override string Subject => $"the terminating gateways of {GoQuote.Quote(Service)}";

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            TopologyMethods.ServiceGateways,
            new ServiceSpecificRequest
            {
                Datacenter = context.Datacenter,
                ServiceName = Service,
                ServiceKind = ServiceKinds.TerminatingGateway,
                AllowStale = true,
            },
            reply => Instances.Create(Service, context.Datacenter, context, reply.Nodes),
            cancellationToken
        );
}

/// <summary>
/// Finds the instances of a prepared query. Prepared queries cannot block, so this query is repeated at intervals.
/// </summary>
internal sealed record PreparedInstancesQuery(string Name, string Datacenter) : InstancesQuery(Datacenter)
{
    // As in Consul.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    public override string Subject => $"the instances of the prepared query {GoQuote.Quote(Name)}{Place}";

    /// <summary>False, because a prepared query may fail over to other datacenters.</summary>
    public override bool IsCommon => false;

    /// <summary>The result is never shared between tokens.</summary>
    public override bool IsRemote => false;

    public override bool MayBeSlow => true;

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Index > 0)
        {
            await Task.Delay(Interval, context.Time, cancellationToken);
        }

        var agent = new QuerySource { Datacenter = context.Datacenter, Node = context.Agent.Config.Node.Name };
        var result = await (context with { Index = 0 }).CallAsync(
            PreparedQueryMethods.Execute,
            new PreparedQueryExecuteRequest
            {
                Datacenter = DatacenterFor(context),
                QueryIDOrName = Name,
                Connect = true,
                Agent = agent,
                AllowStale = true,
            },
            // Sort the instances, because the servers shuffle them and each new order would be a new version.
            reply =>
                Instances.Create(
                    FindSpelling(reply),
                    reply.Datacenter,
                    context,
                    reply.Nodes?.OrderBy(static it => $"{it.Node?.Name}/{it.Service?.ID}", StringComparer.Ordinal)
                ),
            cancellationToken
        );
        return result.TryGet(out var queryResult, out var error)
            ? queryResult with
            {
                Index = context.Index + 1,
            }
            : error;
    }

    /// <summary>A prepared query ignores the case of its service, but the instances' certificates have their own spelling.</summary>
    private static string FindSpelling(PreparedQueryExecuteResponse reply) =>
        (reply.Nodes ?? [])
            .Select(static it => ProxyRegistration.GetIdentity(it.Service ?? NodeService.Empty))
            .Where(it => NameCase.Same(it, reply.Service))
            .Min(StringComparer.Ordinal)
        ?? reply.Service;
}
