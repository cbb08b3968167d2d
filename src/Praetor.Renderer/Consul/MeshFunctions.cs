using System.Text.Json;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.RestClient.Acl;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Consul;

/// <summary>The functions for the certificates of the service mesh, and for peered clusters.</summary>
internal static class MeshFunctions
{
    public static FunctionSet AddTo(FunctionSet functions, TemplateQueries queries) =>
        functions
            .Add(
                "caRoots",
                () =>
                    queries.FetchList(
                        new BlockingQuery(
                            "connect.caroots",
                            ServerKind.Consul,
                            "/v1/agent/connect/ca/roots",
                            ReadRoots
                        ),
                        ConsulTypes.Roots
                    )
            )
            .Add(
                "caLeaf",
                (string[] names) => names is [{ Length: > 0 } name, ..] ? queries.Fetch(LeafQuery(name)) : null
            )
            .Add(
                "peerings",
                (string[] parts) => queries.FetchList(PeeringsQuery(string.Concat(parts)), ConsulTypes.Peerings)
            )
            .Add(
                "exportedServices",
                (string[] partitions) =>
                    partitions.Length <= 1
                        ? queries.FetchList(ExportsQuery(string.Concat(partitions)), ConsulTypes.ExportedServices)
                        : throw new TemplateException(
                            $"exportedServices: wrong number of arguments, expected 0 or 1, but got {partitions.Length}"
                        )
            )
            .Add(
                "importedServices",
                (string[] partitions) =>
                    partitions.Length <= 1
                        ? queries.FetchList(ImportsQuery(string.Concat(partitions)), ConsulTypes.ImportedServices)
                        : throw new TemplateException(
                            $"importedServices: wrong number of arguments, expected 0 or 1, but got {partitions.Length}"
                        )
            );

    private static GoList ReadRoots(JsonElement json) =>
        ToList(
            ConsulTypes.Roots,
            json.At("Roots")
                .Items()
                .Select(static root => Record(ConsulTypes.Root, root, ("RootCertPEM", root.At("RootCert"))))
        );

    private static BlockingQuery LeafQuery(string service) =>
        new(
            $"connect.caleaf({service})",
            ServerKind.Consul,
            $"/v1/agent/connect/ca/leaf/{RequestPaths.EscapeName(service)}",
            static json => Record(ConsulTypes.Leaf, json)
        )
        {
            IsSecret = true,
        };

    private static BlockingQuery PeeringsQuery(string argument)
    {
        var text = new QueryText("list.peering", QueryText.Peerings, argument);
        return new BlockingQuery($"list.peerings{text.Scope}", ServerKind.Consul, "/v1/peerings", ReadPeerings)
        {
            Parameters = text.Parameters,
        };
    }

    private static GoList ReadPeerings(JsonElement json) =>
        ToList(
            ConsulTypes.Peerings,
            json.Items()
                .OrderBy(static it => it.At("State").Text(), ByteOrder)
                .ThenBy(static it => it.At("Partition").Text(), ByteOrder)
                .ThenBy(static it => it.At("Name").Text(), ByteOrder)
                .Select(static it => Record(ConsulTypes.Peering, it, ("PeeringState", it.At("State"))))
        );

    private static BlockingQuery ExportsQuery(string partition) =>
        new(
            $"list.exportedServices({partition})",
            ServerKind.Consul,
            "/v1/exported-services",
            static json =>
                ReadList(
                    ConsulTypes.ExportedServices,
                    json.Items().OrderBy(static it => it.At("Service").Text(), ByteOrder)
                )
        )
        {
            Parameters = [("partition", partition)],
            IsShared = true,
        };

    private static BlockingQuery ImportsQuery(string partition) =>
        new(
            $"list.importedServices({partition})",
            ServerKind.Consul,
            "/v1/imported-services",
            static json =>
                ReadList(
                    ConsulTypes.ImportedServices,
                    json.Items()
                        .OrderBy(static it => it.At("Service").Text(), ByteOrder)
                        .ThenBy(static it => it.At("SourcePeer").Text(), ByteOrder)
                )
        )
        {
            Parameters = [("partition", partition)],
            IsShared = true,
            IsImported = true,
            Needs = [RequiredRead.AnyService, RequiredRead.AnyNode],
        };
}
