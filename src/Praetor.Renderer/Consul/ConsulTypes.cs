using Praetor.Templates.Functions;
using Praetor.Templates.Library;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Consul;

/// <summary>
/// The Go types of the results of Consul's queries. Templates see the names of the types, and the order of the fields.
/// </summary>
internal static class ConsulTypes
{
    private static readonly (string, GoType)[] Indexes = [.. Fields(GoType.Uint64, "CreateIndex ModifyIndex")];

    public static GoType Pair { get; } =
        Struct(
            "*dependency.KeyPair",
            [
                .. Strings("Path Key Value"),
                .. Indexes,
                .. Fields(GoType.Uint64, "LockIndex Flags"),
                .. Strings("Session"),
            ]
        );

    public static GoType Pairs { get; } = GoType.CreateList(Pair);

    private static GoType Definition { get; } =
        Struct(
            "api.HealthCheckDefinition",
            [
                .. Fields(Duration, "Interval Timeout DeregisterCriticalServiceAfter"),
                .. Strings("HTTP"),
                ("Header", GoType.CreateMap(GoType.String, GoType.StringList)),
                .. Strings("Method Body TLSServerName"),
                ("TLSSkipVerify", GoType.Bool),
                .. Strings("TCP"),
                ("TCPUseTLS", GoType.Bool),
                .. Strings("UDP GRPC OSService"),
                ("GRPCUseTLS", GoType.Bool),
            ]
        );

    private static GoType Check { get; } =
        Struct(
            "*api.HealthCheck",
            [
                .. Strings("Node CheckID Name Status Notes Output ServiceID ServiceName"),
                ("ServiceTags", GoType.StringList),
                .. Strings("Type"),
                ("ExposedPort", GoType.Int),
                ("Definition", Definition),
                .. Indexes,
            ]
        );

    public static GoType Checks { get; } =
        GoType
            .CreateList(Check)
            .Named(
                "api.HealthChecks",
                new FunctionSet().Add(
                    // all[0] is the method receiver, which is never null.
                    new TemplateFunction("AggregatedStatus", [], static (_, all) => AggregateStatus((GoList)all[0]!))
                )
            );

    public static GoType Instance { get; } =
        Struct(
            "*dependency.HealthService",
            [
                .. Strings("Node NodeID NodeAddress"),
                .. Fields(StringMap, "NodeTaggedAddresses NodeMeta ServiceMeta"),
                .. Strings("Address"),
                (
                    "ServiceTaggedAddresses",
                    GoType.CreateMap(
                        GoType.String,
                        Struct("api.ServiceAddress", ("Address", GoType.String), ("Port", GoType.Int))
                    )
                ),
                .. Strings("ID Name"),
                ("Tags", Tags),
                ("Checks", Checks),
                .. Strings("Status"),
                ("Port", GoType.Int),
                ("Weights", Struct("api.AgentWeights", [.. Fields(GoType.Int, "Passing Warning")])),
            ]
        );

    public static GoType Instances { get; } = GoType.CreateList(Instance);

    public static GoType Service { get; } =
        Struct("*dependency.CatalogSnippet", ("Name", GoType.String), ("Tags", Tags));

    public static GoType Services { get; } = GoType.CreateList(Service);

    public static GoType Node { get; } =
        Struct(
            "*dependency.Node",
            [.. Strings("ID Node Address Datacenter"), .. Fields(StringMap, "TaggedAddresses Meta")]
        );

    public static GoType Nodes { get; } = GoType.CreateList(Node);

    public static GoType NodeService { get; } =
        Struct(
            "*dependency.CatalogNodeService",
            [
                .. Strings("ID Service"),
                ("Tags", Tags),
                ("Meta", StringMap),
                ("Port", GoType.Int),
                .. Strings("Address"),
                ("EnableTagOverride", GoType.Bool),
            ]
        );

    public static GoType NodeServices { get; } = GoType.CreateList(NodeService);

    public static GoType NodeWithServices { get; } =
        Struct("*dependency.CatalogNode", ("Node", Node), ("Services", NodeServices));

    public static GoType Root { get; } =
        Struct("*api.CARoot", [.. Strings("ID Name RootCertPEM"), ("Active", GoType.Bool), .. Indexes]);

    public static GoType Roots { get; } = GoType.CreateList(Root);

    public static GoType Leaf { get; } =
        Struct(
            "*api.LeafCert",
            [
                .. Strings("SerialNumber CertPEM PrivateKeyPEM Service ServiceURI"),
                .. Fields(TimeValues.TimeType, "ValidAfter ValidBefore"),
                .. Indexes,
            ]
        );

    public static GoType Peering { get; } =
        Struct(
            "*dependency.Peering",
            [
                .. Strings("ID Name Partition"),
                ("Meta", StringMap),
                .. Strings("PeeringState PeerID PeerServerName"),
                ("PeerServerAddresses", GoType.StringList),
                (
                    "StreamStatus",
                    Struct(
                        "dependency.PeeringStreamStatus",
                        [
                            .. Fields(GoType.StringList, "ImportedServices ExportedServices"),
                            .. Fields(OptionalTime, "LastHeartbeat LastReceive LastSend"),
                        ]
                    )
                ),
                ("Remote", Struct("dependency.PeeringRemoteInfo", [.. Strings("Partition Datacenter")])),
            ]
        );

    public static GoType Peerings { get; } = GoType.CreateList(Peering);

    public static GoType ExportedServices { get; } =
        GoType.CreateList(
            Struct(
                "dependency.ExportedService",
                [
                    .. Strings("Service Partition Namespace"),
                    (
                        "Consumers",
                        Struct("dependency.ResolvedConsumers", [.. Fields(GoType.StringList, "Peers Partitions")])
                    ),
                ]
            )
        );

    public static GoType ImportedServices { get; } =
        GoType.CreateList(
            Struct("dependency.ImportedService", [.. Strings("Service Partition Namespace SourcePeer SourcePartition")])
        );

    public static GoType Partitions { get; } =
        GoType.CreateList(Struct("*dependency.Partition", [.. Strings("Name Description")]));

    /// <summary>
    /// <c>maintenance</c> if one of the checks is a maintenance check, otherwise their worst status; <c>passing</c>
    /// without checks. An unknown status counts as <c>critical</c>.
    /// </summary>
    public static string AggregateStatus(GoList checks)
    {
        var status = "passing";
        foreach (var check in checks.Items.OfType<GoStruct>())
        {
            if (
                check.Field<string>("Status") == "maintenance"
                || check.Field<string>("CheckID") == "_node_maintenance"
                || check.Field<string>("CheckID").StartsWith("_service_maintenance:", StringComparison.Ordinal)
            )
            {
                return "maintenance";
            }

            status = (status, check.Field<string>("Status")) switch
            {
                (_, "passing") => status,
                ("passing" or "warning", "warning") => "warning",
                _ => "critical",
            };
        }

        return status;
    }
}
