using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of a service in a file.</summary>
internal static class ServiceDefinitionKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Kind = Keys.Text(
            "kind",
            "",
            "The kind of proxy or gateway, such as connect-proxy or mesh-gateway. Omit it for an ordinary service."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Id = Keys.Text(
            "id",
            "",
            "The ID of the instance, which must be unique on the node. The default is the service name."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Name = Keys.Text("name", "", "The name of the service.").HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Tags = Keys.List(
            "tags",
            "Labels by which DNS and HTTP queries can select instances."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Address = Keys.Text(
            "address",
            "",
            "The address of the instance. The default is the node's address."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyDictionary<string, RawConfig>> TaggedAddresses = Keys.RecordMap(
            "tagged_addresses",
            () => ServiceAddressKeys.Schema,
            "Additional named addresses of the instance, such as wan. Each has an address and a port."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> Meta = Keys.Map(
            "meta",
            "Key/value pairs that describe the instance. Queries can filter by this metadata."
        )
        .HasEffect();

    public static readonly ConfigKey<int> Port = Keys.Integer(
            "port",
            0,
            "The port of the instance. 0 means that the instance has no port."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> Ports = Keys.Records(
            "ports",
            () => NamedPortKeys.Schema,
            "The named ports of an instance that has several, instead of port."
        )
        .HasEffect();

    public static readonly ConfigKey<string> SocketPath = Keys.Text(
            "socket_path",
            "",
            "The Unix socket of the instance, instead of an address and a port."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> Checks = Keys.Records(
            "checks",
            () => CheckDefinitionKeys.Schema,
            "The health checks of the instance."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> Check = Keys.Records(
            "check",
            () => CheckDefinitionKeys.Schema,
            "A single health check of the instance. If you also set checks, this check is numbered last."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Token = Keys.Text(
            "token",
            "",
            "The ACL token with which the agent registers the service."
        )
        .Secret()
        .HasEffect();

    public static readonly ConfigKey<int> WeightPassing = Keys.Integer(
            "weights.passing",
            1,
            "The weight of the instance in DNS SRV records while all of its checks are passing."
        )
        .HasEffect();

    public static readonly ConfigKey<int> WeightWarning = Keys.Integer(
            "weights.warning",
            1,
            "The weight of the instance in DNS SRV records while one of its checks has the status warning."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> EnableTagOverride = Keys.Bool(
            "enable_tag_override",
            false,
            "Lets other clients change the instance's tags in the catalog. The agent adopts those tags instead "
                + "of overwriting them."
        )
        .HasEffect();

    public static readonly ConfigKey<RawConfig> Proxy = Keys.Record(
            "proxy",
            () => ProxyKeys.Schema,
            "The proxy configuration, if this service is a proxy or a gateway."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> Native = Keys.Bool(
            "connect.native",
            false,
            "Declares that the application implements the mesh's mTLS itself, and needs no sidecar."
        )
        .HasEffect();

    public static readonly ConfigKey<RawConfig> Sidecar = Keys.Record(
            "connect.sidecar_service",
            Self,
            "The definition of a sidecar proxy to register with the service. An empty block uses the defaults."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Region = Keys.Text(
            "locality.region",
            "",
            "The region in which the instance runs."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Zone = Keys.Text(
            "locality.zone",
            "",
            "The availability zone in which the instance runs."
        )
        .HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);

    private static ConfigSchema Self() => Schema;
}
