using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Names;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Catalog;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>
/// The settings for calling a peer's service. Changes of instances or health leave them equal, so no cluster is
/// rendered again.
/// </summary>
/// <param name="Service">The imported service.</param>
/// <param name="Bundle">The root certificates that verify the service.</param>
/// <param name="Terms">
/// The peer's settings, without any names outside of its trust domain. The SNI is empty while there is no instance.
/// </param>
internal sealed record Import(ServiceKey Service, PeerBundle Bundle, PeerTerms Terms)
{
    public string Cluster => MeshNaming.ImportCluster(Service, Bundle.TrustDomain);

    public TransportSocket BuildTls(ResourceSet resources, MeshIdentity caller) =>
        caller.Outgoing(resources, Terms.ServerName, Terms.Identities, Bundle with { Peer = Service.Peer });

    /// <summary>
    /// Points a cluster at the peer's mesh gateways, or at this datacenter's gateways if the mode is <c>local</c>.
    /// </summary>
    /// <returns>The load assignment that the cluster needs, or null if it has become a DNS cluster.</returns>
    public LoadAssignment? Connect(RenderContext context, Cluster cluster, string gatewayMode)
    {
        var instances = new LoadAssignment(cluster.Name, new ImportedInstancesQuery(Service));
        if (gatewayMode == "local")
        {
            return instances with { Gateways = new MeshGatewaysQuery("") };
        }

        if (context.Read(new InstanceSurvey(instances))?.Named is not { } endpoint)
        {
            return instances;
        }

        cluster.Resolving(endpoint, isStrict: false);
        return null;
    }
}

/// <summary>
/// Validates a peer's settings for a service. The node has no value without the peer's root certificates.
/// </summary>
internal sealed record ImportedService(ServiceKey Service) : Derived<Import>
{
    public override string Subject => $"the service {Service}";

    public override bool IsCommon => true;

    /// <summary>
    /// Returns a peer's trust bundle, or null if there is no usable one. A note then gives the reason.
    /// </summary>
    public static PeerBundle? ReadBundle(RenderContext context, string peer)
    {
        var bundles = context.Read(new PeerBundleQuery(peer));
        if (bundles is [var sent] && ParsedBundle.Read(context, sent) is var bundle && TrustedPeers.IsUsable(bundle))
        {
            return bundle;
        }

        if (bundles is not null)
        {
            context.Note(
                $"the peer {GoQuote.Quote(peer)} has sent no usable root certificates. Check the peering with \"praetor peering read\""
            );
        }

        return null;
    }

    protected override Import? Render(RenderContext context)
    {
        var said = context.Read(new ImportedInstancesQuery(Service))?.Terms ?? new PeerTerms("", [], "");
        if (ReadBundle(context, Service.Peer) is not { } bundle)
        {
            return null;
        }

        // With a name or identity outside of its trust domain, the peer could redirect clients to a local service, or
        // replace that service at our gateways.
        var isOwnName =
            TrustedPeers.IsHostName(said.ServerName)
            && said.ServerName.EndsWith(MeshNaming.ExternalSuffix(bundle.TrustDomain), StringComparison.Ordinal);
        var identities = said
            .Identities.Where(it =>
                it.StartsWith(MeshNaming.SpiffePrefix(bundle.TrustDomain), StringComparison.Ordinal)
            )
            .ToList();
        if (identities.Count < said.Identities.Count || (!isOwnName && said.ServerName.Length > 0))
        {
            context.Note($"{Subject}: an SNI or a SPIFFE ID outside the peer's trust domain is ignored");
        }

        // An empty list would accept every certificate of the peer. Use the CA's SPIFFE ID instead, which matches no
        // leaf certificate.
        var terms = new PeerTerms(
            isOwnName ? said.ServerName : "",
            identities.Count > 0 ? identities : [new CASpiffeId(bundle.TrustDomain).ToString()],
            NameCase.Lower(said.Protocol)
        );
        return new Import(Service, bundle, terms);
    }
}
