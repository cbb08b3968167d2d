namespace Praetor.Model.Catalog;

/// <summary>The roles that an instance can have in the service mesh.</summary>
public static class ServiceKinds
{
    /// <summary>A service that is neither a proxy nor a gateway.</summary>
    public const string Typical = "";

    /// <summary>The sidecar proxy of another service.</summary>
    public const string ConnectProxy = "connect-proxy";

    /// <summary>A gateway between datacenters.</summary>
    public const string MeshGateway = "mesh-gateway";

    /// <summary>A gateway to services outside the mesh.</summary>
    public const string TerminatingGateway = "terminating-gateway";

    /// <summary>The older kind of gateway for clients outside the mesh.</summary>
    public const string IngressGateway = "ingress-gateway";

    /// <summary>A gateway for clients outside the mesh.</summary>
    public const string ApiGateway = "api-gateway";
}
