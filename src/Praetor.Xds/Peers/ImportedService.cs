using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Spiffe;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>
/// How proxies call a service of a peer. It stays when only instances or their health change, so no cluster is rendered
/// then.
/// </summary>
/// <param name="Service">Which one.</param>
/// <param name="Bundle">The roots that vouch for it.</param>
/// <param name="Terms">
/// What the peer has said, as far as it lies in the peer's trust domain. The SNI is empty while there is no instance.
/// </param>
internal sealed record Import(PeerService Service, PeerBundle Bundle, PeerTerms Terms)
{
    public string Cluster => Service.ClusterIn(Bundle.TrustDomain);

    public TransportSocket TlsOf(MeshIdentity caller) =>
        caller.Outgoing(Terms.ServerName, Terms.Identities, Bundle.Pem);

    /// <summary>Gives a cluster its endpoints: the peer's mesh gateways, or in the mode <c>local</c> our own.</summary>
    /// <returns>The load assignment that the cluster needs; null if it has become the cluster of a host name.</returns>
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

/// <summary>Checks what a peer says about a service. It has no value without the peer's roots.</summary>
internal sealed record ImportedService(PeerService Service) : Derived<Import>
{
    public override string Subject => $"the service {Service.Subject}";

    public override bool IsCommon => true;

    /// <summary>The roots of a peer; null, with a note, while there are none.</summary>
    public static PeerBundle? BundleOf(RenderContext context, string peer)
    {
        var bundles = context.Read(new PeerBundleQuery(peer));
        if (bundles is [var bundle] && TrustedPeers.IsUsable(bundle))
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
        if (BundleOf(context, Service.Peer) is not { } bundle)
        {
            return null;
        }

        // With another name or identity, the peer could lead our callers to one of our own services, or take its place
        // at our gateways.
        var isOwnName =
            TrustedPeers.IsHostName(said.ServerName)
            && said.ServerName.EndsWith($".external.{bundle.TrustDomain}", StringComparison.Ordinal);
        var identities = said
            .Identities.Where(it => it.StartsWith($"spiffe://{bundle.TrustDomain}/", StringComparison.Ordinal))
            .ToList();
        if (identities.Count < said.Identities.Count || (!isOwnName && said.ServerName.Length > 0))
        {
            context.Note($"{Subject}: an SNI or a SPIFFE ID outside the peer's trust domain is ignored");
        }

        // An empty list would accept every certificate of the peer. No leaf has the ID of the authority.
        var terms = new PeerTerms(
            isOwnName ? said.ServerName : "",
            identities.Count > 0 ? identities : [new CASpiffeId(bundle.TrustDomain).ToString()],
            NameCase.Lower(said.Protocol)
        );
        return new Import(Service, bundle, terms);
    }
}
