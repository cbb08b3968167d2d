using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Queries;

/// <summary>
/// Watches the services of an ingress or terminating gateway that the token may read. Wildcards are expanded, and the
/// list is sorted by name.
/// </summary>
internal sealed record GatewayLinksQuery(string Gateway) : ListQuery<GatewayService>
{
    public override string Subject => $"the services of the gateway {GoQuote.Quote(Gateway)}";

    public override bool IsCommon => true;

    /// <summary>
    /// Removes the hosts and indexes, so that links compare by value and stay equal when another link changes.
    /// </summary>
    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            CatalogMethods.GatewayServices,
            new ServiceSpecificRequest
            {
                Datacenter = context.Datacenter,
                ServiceName = Gateway,
                AllowStale = true,
            },
            static reply =>
                (reply.Services ?? [])
                    .Select(static it => it with { Hosts = null, CreateIndex = 0, ModifyIndex = 0 })
                    .OrderBy(static it => it.Service.Name, StringComparer.Ordinal)
                    .ToArray(),
            cancellationToken
        );
}
