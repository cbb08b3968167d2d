namespace Praetor.Model.Catalog;

/// <summary>
/// The fields that Consul 1.16 does not compare when it decides whether a registration changes a record. At Consul's
/// cluster version, the servers ignore a write that changes only these fields.
/// </summary>
public static class UncomparedFields
{
    public static Node Without(Node node) => node with { Locality = null };

    public static NodeService Without(NodeService service) => service with { SocketPath = "", Locality = null };

    public static HealthCheck Without(HealthCheck check) =>
        check with
        {
            Type = "",
            Interval = "",
            Timeout = "",
            ExposedPort = 0,
        };
}
