using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Queries;

/// <summary>The sorted names of the services of this datacenter that the token may read.</summary>
internal sealed record ServiceNamesQuery : ListQuery<string>
{
    public override string Subject => "the names of the services";

    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            CatalogMethods.ServiceList,
            new DCSpecificRequest { Datacenter = context.Datacenter, AllowStale = true },
            static reply => (reply.Services ?? []).Select(static it => it.Name).Order(StringComparer.Ordinal).ToArray(),
            cancellationToken
        );
}

/// <summary>
/// Lists the sorted names of all datacenters. The request cannot block, so it is repeated at intervals.
/// </summary>
internal sealed record DatacentersQuery : ListQuery<string>
{
    // The call is cheap, and an agent makes it once for all its gateways.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    public override string Subject => "the datacenters";

    public override bool IsCommon => true;

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        if (context.Index > 0)
        {
            await Task.Delay(Interval, context.Time, cancellationToken);
        }

        var request = new DatacentersRequest { Token = context.Token, AllowStale = true };
        var result = await context.Agent.Server.CallAsync(CatalogMethods.ListDatacenters, request, cancellationToken);
        return result.TryGet(out var names, out var error)
            ? new QueryResult(context.Index + 1, (names ?? []).Order(StringComparer.Ordinal).ToArray())
            : error;
    }
}
