using Praetor.Acl.Authorizer;
using Praetor.Agent.Local;
using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Queries;

/// <summary>
/// The services of this agent, the token of each, the locality of its node, and the agent's own ports.
/// </summary>
internal sealed record LocalServices(
    LocalView View,
    Func<ServiceEntry, string> GetToken,
    Locality Locality,
    PortsConfig Ports
);

/// <summary>
/// Watches the agent's own services. The query needs no permissions, because a stream checks its token before it uses a
/// registration.
/// </summary>
internal sealed record LocalServicesQuery : Query<LocalServices>
{
    public override string Subject => "the services of this agent";

    public override bool IsCommon => true;

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    )
    {
        var local = context.Agent.Local;
        var view =
            context.Index == 0
                ? local.View
                : await local.WaitForChangeAsync(
                    (long)context.Index - 1,
                    TimeSpan.MaxValue,
                    context.Time,
                    cancellationToken
                );
        var locality = new Locality
        {
            Region = context.Agent.Config.Node.Region,
            Zone = context.Agent.Config.Node.Zone,
        };
        return new QueryResult(
            (ulong)view.Version + 1,
            new LocalServices(view, context.Agent.GetToken, locality, context.Agent.Config.Ports)
        );
    }

    /// <summary>Ignores check results, which cause most changes.</summary>
    protected override bool IsSameValue(LocalServices before, LocalServices after) =>
        before.View.Services == after.View.Services
        && before.View.Exposed == after.View.Exposed
        && before.View.ProxyVersion == after.View.ProxyVersion;
}

/// <summary>
/// The services of a node in the catalog by ID, with or without config entries merged in. All proxies of the node share
/// the query.
/// </summary>
internal sealed record NodeServicesQuery(string Node, bool IsMerged) : Query<IReadOnlyDictionary<string, NodeService>>
{
    // Limits the memory for the names of services that the token may not write, to about 100 services. A stream for a
    // service beyond the limit is not denied. It waits, as if its token could not read the service.
    private const long DeniedBytesMax = 64 * 1024;

    public override string Subject => $"the services of the node {GoQuote.Quote(Node)}";

    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            CatalogMethods.NodeServiceList,
            new NodeSpecificRequest
            {
                Datacenter = context.Datacenter,
                Node = Node,
                MergeCentralConfig = IsMerged,
                AllowStale = true,
            },
            reply =>
                Kept(reply.NodeServices.Services ?? [], context.SoleReader)
                    .Select(it => ProxyRegistration.Located(it, reply.NodeServices.Node?.Locality))
                    .ToDictionary(static it => it.ID, NameCase.Comparer),
            cancellationToken
        );

    /// <summary>
    /// Keeps only the kind, ID and names of each service for which the token lacks <c>service:write</c>. These fields
    /// are enough to deny a stream. The owners of such services could otherwise fill the agent's memory.
    /// </summary>
    /// <param name="services">The node's services.</param>
    /// <param name="reader">See <see cref="QueryContext.SoleReader"/>.</param>
    public static IEnumerable<NodeService> Kept(IEnumerable<NodeService> services, Authorizer? reader)
    {
        var deniedBytes = 0L;
        foreach (var service in services)
        {
            if (reader?.RequireServiceWrite(ProxyRegistration.GetIdentity(service)) is null)
            {
                yield return service;
            }
            else if (deniedBytes < DeniedBytesMax)
            {
                var names = KeepOnlyNames(service);
                deniedBytes += names.HeapBytes();
                yield return names;
            }
        }
    }

    private static NodeService KeepOnlyNames(NodeService service) =>
        new()
        {
            Kind = service.Kind,
            ID = service.ID,
            Service = service.Service,
            Proxy = new() { DestinationServiceName = ProxyRegistration.GetIdentity(service) },
        };
}
