using Praetor.Acl.Authorizer;
using Praetor.Agent.Local;
using Praetor.Configuration;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// One version of a proxy's registration, with config entries merged in. Facts that contain it compare it by identity.
/// </summary>
internal sealed class ProxyRegistration(NodeService service)
{
    public NodeService Service => service;

    /// <summary>The service whose identity the proxy has: its destination, or a gateway's own.</summary>
    public string Identity => IdentityOf(service);

    /// <summary>
    /// The secret that it was registered with on this agent; null for a proxy of the catalog, for which the stream's
    /// token asks.
    /// </summary>
    public string? Token { get; init; }

    /// <summary>The paths of the checks that the agent sends through it.</summary>
    public IReadOnlyList<ExposePath> CheckPaths { get; init; } = [];

    /// <summary>The paths that must not be exposed; see <see cref="NeighbourPorts"/>.</summary>
    public IReadOnlyList<ExposePath> WithheldPaths { get; init; } = [];

    public Place Place { get; } = Place.Of(service.Locality);

    public static string IdentityOf(NodeService service) =>
        service.Kind == ServiceKinds.ConnectProxy ? service.Proxy.DestinationServiceName : service.Service;

    /// <summary>A service without a locality has that of its node.</summary>
    public static NodeService Located(NodeService service, Locality? ofNode) =>
        service.Locality is null && ofNode is { Region.Length: > 0 } ? service with { Locality = ofNode } : service;

    public bool IsSameAs(ProxyRegistration other) =>
        Token == other.Token
        && WithheldPaths.SequenceEqual(other.WithheldPaths)
        && CheckPaths.SequenceEqual(other.CheckPaths)
        && Service.SameContent(other.Service);
}

/// <summary>The registration of the proxy that a stream names; no value while there is none.</summary>
/// <param name="Id">The ID of its service.</param>
/// <param name="Node">Its node in the catalog; empty for a proxy of this agent.</param>
internal sealed record RegisteredProxy(string Id, string Node) : Derived<ProxyRegistration>
{
    public override string Subject => $"the proxy {GoQuote.Quote(Id)}";

    public override bool IsCommon => true;

    protected override ProxyRegistration? Render(RenderContext context) =>
        Node.Length == 0 ? OfAgent(context) : OfCatalog(context);

    protected override bool IsSameValue(ProxyRegistration before, ProxyRegistration after) => before.IsSameAs(after);

    private ProxyRegistration? OfAgent(RenderContext context)
    {
        if (context.Read(new LocalServicesQuery()) is not { } local)
        {
            return null;
        }

        var entry = local.View.Service(Id);
        if (entry is not { AwaitsCentralConfig: false, Service.Kind: not ServiceKinds.Typical })
        {
            var cause =
                entry is null ? "not registered with this agent"
                : entry.AwaitsCentralConfig ? "the servers have not yet said what config entries add to it"
                : "that service is neither a sidecar proxy nor a gateway";
            context.Note($"{Subject}: {cause}");
            return null;
        }

        return new ProxyRegistration(ProxyRegistration.Located(entry.Service, local.Locality))
        {
            Token = local.TokenOf(entry),
            CheckPaths = [.. local.View.Exposed.Values.Where(it => it.ProxyId == Id).Select(static it => it.Path)],
            WithheldPaths = NeighbourPorts.WithheldPaths(entry, local.View, local.Ports),
        };
    }

    private ProxyRegistration? OfCatalog(RenderContext context)
    {
        // Servers refuse to merge too much for one node. Each proxy then asks for its own settings, so that no service
        // can stop the others.
        var isMerged = !context.IsInvalid(new NodeServicesQuery(Node, IsMerged: true));
        var services = context.Read(new NodeServicesQuery(Node, isMerged));
        var service = services?.GetValueOrDefault(Id);
        if (services is not null && service is null)
        {
            context.Note(
                $"{Subject}: not in the catalog on the node {GoQuote.Quote(Node)}, or the token has no right to it"
            );
        }

        if (service is not null && !isMerged)
        {
            var central = context.Read(
                new CentralSettingsQuery(new(ServiceConfigRequest.For(service.Service, service.Proxy)))
            );
            service = central is null ? null : service with { Proxy = CentralConfig.Merge(service.Proxy, central) };
        }

        return service is null ? null : new ProxyRegistration(service);
    }
}

/// <summary>
/// The services of this agent, the token of each, the locality of its node, and the agent's own ports.
/// </summary>
internal sealed record LocalServices(
    LocalView View,
    Func<ServiceEntry, string> TokenOf,
    Locality Locality,
    PortsConfig Ports
);

/// <summary>
/// Follows the agent's own services. It needs no rights: a stream checks its token before it uses a registration.
/// </summary>
internal sealed record LocalServicesQuery : Query<LocalServices>
{
    public override string Subject => "the services of this agent";

    public override bool IsCommon => true;

    public override async ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext queryContext,
        CancellationToken cancellationToken
    )
    {
        var local = queryContext.Agent.Local;
        var view =
            queryContext.Index == 0
                ? local.View
                : await local.WaitForChangeAsync(
                    (long)queryContext.Index - 1,
                    TimeSpan.MaxValue,
                    queryContext.Time,
                    cancellationToken
                );
        var locality = new Locality
        {
            Region = queryContext.Agent.Config.Node.Region,
            Zone = queryContext.Agent.Config.Node.Zone,
        };
        return new QueryResult(
            (ulong)view.Version + 1,
            new LocalServices(view, queryContext.Agent.TokenOf, locality, queryContext.Agent.Config.Ports)
        );
    }

    /// <summary>Most changes are results of checks.</summary>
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
    // The names of about a hundred services. A stream for a further one is not denied, but waits like one for a service
    // that its token cannot read.
    private const long DeniedBytesMax = 64 * 1024;

    public override string Subject => $"the services of the node {GoQuote.Quote(Node)}";

    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext queryContext,
        CancellationToken cancellationToken
    ) =>
        queryContext.CallAsync(
            CatalogMethods.NodeServiceList,
            new NodeSpecificRequest
            {
                Datacenter = queryContext.Datacenter,
                Node = Node,
                MergeCentralConfig = IsMerged,
                AllowStale = true,
            },
            reply =>
                Kept(reply.NodeServices.Services ?? [], queryContext.SoleReader)
                    .Select(it => ProxyRegistration.Located(it, reply.NodeServices.Node?.Locality))
                    .ToDictionary(static it => it.ID, NameCase.Comparer),
            cancellationToken
        );

    /// <summary>
    /// Of the services that a token may not serve, only the names that denials need: their owners could otherwise fill
    /// the agent's memory.
    /// </summary>
    /// <param name="services">Those of the node.</param>
    /// <param name="reader">See <see cref="QueryContext.SoleReader"/>.</param>
    public static IEnumerable<NodeService> Kept(IEnumerable<NodeService> services, Authorizer? reader)
    {
        var deniedBytes = 0L;
        foreach (var service in services)
        {
            if (reader?.RequireServiceWrite(ProxyRegistration.IdentityOf(service)) is null)
            {
                yield return service;
            }
            else if (deniedBytes < DeniedBytesMax)
            {
                var names = NamesOf(service);
                deniedBytes += names.HeapBytes();
                yield return names;
            }
        }
    }

    private static NodeService NamesOf(NodeService service) =>
        new()
        {
            Kind = service.Kind,
            ID = service.ID,
            Service = service.Service,
            Proxy = new() { DestinationServiceName = ProxyRegistration.IdentityOf(service) },
        };
}
