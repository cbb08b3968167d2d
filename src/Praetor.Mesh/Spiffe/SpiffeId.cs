using Praetor.Foundation.Text;

namespace Praetor.Mesh.Spiffe;

/// <summary>
/// An identity in the mesh, as the URI of a certificate names it. <see cref="SpiffeUri"/> reads and writes that URI.
/// </summary>
/// <param name="Host">The trust domain, in the case in which it was written.</param>
public abstract record SpiffeId(string Host)
{
    /// <summary>The only namespace and the only partition of a cluster. An ID that was read may name others.</summary>
    public const string Default = "default";

    /// <summary>The admin partition; <see cref="Default"/> if the URI names none.</summary>
    public string Partition { get; init; } = Default;

    /// <summary>The trust domain of the cluster with this ID, in lower case.</summary>
    public static string GetTrustDomain(string clusterId) => NameCase.Lower(clusterId) + ".consul";

    /// <summary>The URI, as <see cref="SpiffeUri.Format"/> writes it.</summary>
    public sealed override string ToString() => SpiffeUri.Format(this);
}

/// <summary>A service, or an ingress or API gateway: <c>/ns/default/dc/dc1/svc/web</c>.</summary>
public sealed record ServiceSpiffeId(string Host, string Datacenter, string Service) : SpiffeId(Host)
{
    /// <summary>The namespace in the URI, which may differ from <see cref="SpiffeId.Default"/>.</summary>
    public string Namespace { get; init; } = Default;
}

/// <summary>A client agent: <c>/agent/client/dc/dc1/id/node1</c>.</summary>
public sealed record AgentSpiffeId(string Host, string Datacenter, string Node) : SpiffeId(Host);

/// <summary>Any server of a datacenter: <c>/agent/server/dc/dc1</c>.</summary>
public sealed record ServerSpiffeId(string Host, string Datacenter) : SpiffeId(Host);

/// <summary>Any mesh gateway of a datacenter: <c>/gateway/mesh/dc/dc1</c>.</summary>
public sealed record MeshGatewaySpiffeId(string Host, string Datacenter) : SpiffeId(Host);

/// <summary>The certificate authority of a trust domain, whose URI has no path.</summary>
public sealed record CASpiffeId(string Host) : SpiffeId(Host);
