using Praetor.Mesh.Spiffe;
using Praetor.Model.Catalog;

namespace Praetor.Mesh.Names;

/// <summary>
/// Formats the server names (SNI), the names of statistics and the patterns for SPIFFE IDs that Consul uses. Proxies
/// and gateways of both products must agree on them. Most server names also name an Envoy cluster.
/// </summary>
public static class MeshNaming
{
    /// <summary>Matches one segment of a SPIFFE ID.</summary>
    public const string AnySegment = "[^/]+";

    private const string Default = SpiffeId.Default;

    /// <summary>The SNI of a service, or of the subset <c>subset.service</c>.</summary>
    /// <param name="space">The namespace. Only the target of a route can name another one.</param>
    /// <param name="partition">The partition. Only the target of a route can name another one.</param>
    public static string ServiceSni(
        string service,
        string datacenter,
        string trustDomain,
        string space = Default,
        string partition = Default
    ) =>
        partition == Default
            ? $"{service}.{space}.{DatacenterSni(datacenter, trustDomain)}"
            : $"{service}.{space}.{partition}.{datacenter}.internal-v1.{trustDomain}";

    /// <summary>The suffix of the SNIs of a datacenter's services.</summary>
    public static string DatacenterSni(string datacenter, string trustDomain) =>
        datacenter + InternalSuffix(trustDomain);

    /// <summary>The SNI of one address of an external destination, which its terminating gateway matches.</summary>
    public static string DestinationSni(string service, string address, string datacenter, string trustDomain) =>
        $"destination.{address.Replace('.', '-').Replace(':', '-')}.{ServiceSni(service, datacenter, trustDomain)}";

    public static string QuerySni(string query, string datacenter, string trustDomain) =>
        $"{query}.{Default}.{datacenter}.query.{trustDomain}";

    /// <summary>The SNI with which a peer connects to a service that this cluster exports to it.</summary>
    public static string ExportSni(ServiceKey export, string ownTrustDomain) =>
        $"{export.Name}.{Default}.{Default}.{export.Peer}{ExternalSuffix(ownTrustDomain)}";

    /// <summary>The Envoy cluster of an imported service. The peer chooses the SNI.</summary>
    public static string ImportCluster(ServiceKey import, string peerTrustDomain) =>
        ImportStatistics(import) + ExternalSuffix(peerTrustDomain);

    /// <summary>Every SNI within a mesh has this suffix.</summary>
    public static string InternalSuffix(string trustDomain) => $".internal.{trustDomain}";

    /// <summary>Every SNI of a service that a mesh exports has this suffix.</summary>
    public static string ExternalSuffix(string trustDomain) => $".external.{trustDomain}";

    public static string ServiceStatistics(
        string service,
        string datacenter,
        string space = Default,
        string partition = Default
    ) => $"{service}.{space}.{partition}.{datacenter}";

    public static string ImportStatistics(ServiceKey import) => $"{import.Name}.{Default}.{import.Peer}";

    /// <summary>Every SPIFFE ID of a trust domain begins with this text, apart from the ID of its CA.</summary>
    public static string SpiffePrefix(string trustDomain) => $"spiffe://{trustDomain}/";

    /// <summary>Returns a service's name as it appears in a SPIFFE ID, where slashes and spaces are escaped.</summary>
    public static string SpiffeSegment(string service) =>
        new ServiceSpiffeId("", "", service).ToString().Split('/')[^1];

    /// <summary>A regular expression for the SPIFFE ID of a service in any datacenter.</summary>
    /// <param name="origin">A regular expression for the trust domain, with the partition if there is one.</param>
    /// <param name="service">A regular expression for the service's <see cref="SpiffeSegment"/>.</param>
    public static string ServiceIdPattern(string origin, string service) =>
        $"{SpiffePrefix(origin)}ns/{Default}/dc/{AnySegment}/svc/{service}";

    /// <summary>A regular expression for the SPIFFE ID of a mesh gateway in any datacenter.</summary>
    /// <param name="origin">A regular expression for the trust domain.</param>
    public static string MeshGatewayIdPattern(string origin) => $"{SpiffePrefix(origin)}gateway/mesh/dc/{AnySegment}";
}
