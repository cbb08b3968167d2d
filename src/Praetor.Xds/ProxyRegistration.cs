using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Secrets;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds;

/// <summary>
/// One version of a proxy's registration, merged with the config entries. Node keys compare it by reference.
/// </summary>
internal sealed class ProxyRegistration(NodeService service)
{
    public NodeService Service => service;

    /// <summary>
    /// The service that the proxy acts as: a sidecar's destination service, or a gateway's own service.
    /// </summary>
    public string Identity => GetIdentity(service);

    /// <summary>
    /// The secret of the ACL token that registered the proxy with this agent. Null for a proxy from the catalog, whose
    /// queries use the stream's token.
    /// </summary>
    public string? Token { get; init; }

    /// <summary>Depends on the program that has opened the stream.</summary>
    public CertificateForm CertificateForm { get; init; }

    /// <summary>The paths of the health checks that are exposed through this proxy.</summary>
    public IReadOnlyList<ExposePath> CheckPaths { get; init; } = [];

    /// <summary>The paths that must not be exposed; see <see cref="NeighbourPorts"/>.</summary>
    public IReadOnlyList<ExposePath> WithheldPaths { get; init; } = [];

    /// <summary>The ports that the proxy's extensions must not call.</summary>
    public NeighbourPorts BlockedPorts { get; init; } = NeighbourPorts.None;

    public Place Place { get; } = Place.FromLocality(service.Locality);

    public static string GetIdentity(NodeService service) =>
        service.Kind == ServiceKinds.ConnectProxy ? service.Proxy.DestinationServiceName : service.Service;

    /// <summary>A service without a locality inherits its node's locality.</summary>
    public static NodeService Located(NodeService service, Locality? ofNode) =>
        service.Locality is null && ofNode is { Region.Length: > 0 } ? service with { Locality = ofNode } : service;

    public bool IsSameAs(ProxyRegistration other) =>
        Token == other.Token
        && WithheldPaths.SequenceEqual(other.WithheldPaths)
        && BlockedPorts.IsSameAs(other.BlockedPorts)
        && CheckPaths.SequenceEqual(other.CheckPaths)
        && Service.SameContent(other.Service);
}

/// <summary>
/// Finds the registration of the proxy that a stream names. The node has no value while the proxy is not registered.
/// </summary>
/// <param name="Id">The proxy's service ID.</param>
/// <param name="Node">The proxy's catalog node. Empty for a proxy of this agent.</param>
internal sealed record RegisteredProxy(string Id, string Node) : Derived<ProxyRegistration>
{
    public CertificateForm CertificateForm { get; init; }

    public override string Subject => $"the proxy {GoQuote.Quote(Id)}";

    public override bool IsCommon => true;

    protected override ProxyRegistration? Render(RenderContext context) =>
        Node.Length == 0 ? ReadFromAgent(context) : ReadFromCatalog(context);

    protected override bool IsSameValue(ProxyRegistration before, ProxyRegistration after) => before.IsSameAs(after);

    private ProxyRegistration? ReadFromAgent(RenderContext context)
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
            Token = local.GetToken(entry),
            CertificateForm = CertificateForm,
            CheckPaths = [.. local.View.Exposed.Values.Where(it => it.ProxyId == Id).Select(static it => it.Path)],
            WithheldPaths = NeighbourPorts.WithheldPaths(entry, local.View, local.Ports),
            BlockedPorts = NeighbourPorts.ForExtensions(entry, local.View, local.Ports),
        };
    }

    private ProxyRegistration? ReadFromCatalog(RenderContext context)
    {
        // Servers reject the request if the merged services of one node are too large. Each proxy then requests its own
        // settings, so that no service can block the others.
        var isMerged = !context.IsInvalid(new NodeServicesQuery(Node, IsMerged: true));
        var services = context.Read(new NodeServicesQuery(Node, isMerged));
        var service = services?.GetValueOrDefault(Id);
        if (services is not null && service is null)
        {
            context.Note(
                $"{Subject}: not in the catalog on the node {GoQuote.Quote(Node)}, or the token has no permission for it"
            );
        }

        if (service is not null && !isMerged)
        {
            var central = context.Read(
                new CentralSettingsQuery(new(ServiceConfigRequest.For(service.Service, service.Proxy)))
            );
            service = central is null ? null : service with { Proxy = CentralConfig.Merge(service.Proxy, central) };
        }

        return service is null ? null : new ProxyRegistration(service) { CertificateForm = CertificateForm };
    }
}
