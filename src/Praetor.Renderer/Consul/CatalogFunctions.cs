using System.Net;
using System.Text;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.RestClient;
using Praetor.RestClient.Acl;
using Praetor.RestClient.Requests;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Consul;

/// <summary>The functions that list services, nodes, datacenters and partitions.</summary>
internal static class CatalogFunctions
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(15);

    public static FunctionSet AddTo(FunctionSet functions, TemplateQueries queries) =>
        functions
            .Add(
                "services",
                (string[] parts) => queries.FetchList(ServicesQuery(string.Concat(parts)), ConsulTypes.Services)
            )
            .Add("nodes", (string[] parts) => queries.FetchList(NodesQuery(string.Concat(parts)), ConsulTypes.Nodes))
            .Add(
                "node",
                (string[] parts) =>
                    queries.Fetch(new NodeQuery(new QueryText("catalog.node", QueryText.Node, string.Concat(parts))))
            )
            .Add("partitions", () => queries.FetchList(PartitionsQuery(), ConsulTypes.Partitions))
            .Add(
                new TemplateFunction(
                    "datacenters",
                    [GoType.Bool],
                    (_, all) =>
                        all.Length <= 1
                            ? queries.FetchList(DatacentersQuery(all is [true]), GoType.StringList)
                            : throw new TemplateException(
                                $"datacenters: wrong number of arguments, expected 0 or 1, but got {all.Length}"
                            )
                )
                {
                    IsVariadic = true,
                }
            );

    private static BlockingQuery ServicesQuery(string argument)
    {
        var text = new QueryText("catalog.services", QueryText.Services, argument);
        return new BlockingQuery(
            FormatQueryName("catalog.services", text.Scope),
            ServerKind.Consul,
            "/v1/catalog/services",
            static json =>
                ToList(
                    ConsulTypes.Services,
                    json.Members()
                        .OrderBy(static it => it.Name, ByteOrder)
                        .Select(static it =>
                            Record(
                                ConsulTypes.Service,
                                default,
                                ("Name", CatalogNames.Mark(it.Name)),
                                ("Tags", it.Value)
                            )
                        )
                )
        )
        {
            Parameters = text.CatalogParameters,
            IsShared = true,
            Needs = [RequiredRead.AnyService],
            Permission = "service:read on every service",
        };
    }

    private static BlockingQuery NodesQuery(string argument)
    {
        var text = new QueryText("catalog.nodes", QueryText.Nodes, argument);
        return new BlockingQuery(
            FormatQueryName("catalog.nodes", text.Scope),
            ServerKind.Consul,
            "/v1/catalog/nodes",
            json =>
                ReadList(
                    ConsulTypes.Nodes,
                    text["near"].Length > 0
                        ? json.Items()
                        : json.Items().OrderBy(static it => it.At("Node").Text(), ByteOrder)
                )
        )
        {
            Parameters = text.CatalogParameters,
            IsShared = true,
            Needs = [RequiredRead.AnyNode],
            Permission = "node:read on every node",
        };
    }

    private static PolledQuery DatacentersQuery(bool skipsUnreachable) =>
        new(
            FormatQueryName("catalog.datacenters", skipsUnreachable ? "reachable" : ""),
            ServerKind.Consul,
            async (servers, cancellationToken) =>
            {
                var all = (await servers.QueryConsulAsync(ApiRequest.Get("/v1/catalog/datacenters"), cancellationToken))
                    .RequireOk()
                    .Body;
                return (skipsUnreachable ? await ReachableAsync(servers, all, cancellationToken) : all, PollInterval);
            },
            static json => GoValues.ToList(json.Items().Select(JsonRecords.Text).Order(ByteOrder))
        )
        {
            IsShared = true,
        };

    /// <summary>Filters a JSON list of datacenters to those that respond to a consistent read.</summary>
    private static async Task<byte[]> ReachableAsync(Servers servers, byte[] all, CancellationToken cancellationToken)
    {
        var reachable = new List<string>();
        foreach (
            var (name, json) in Parse(
                all,
                static list => list.Items().Select(static it => (it.Text(), it.GetRawText())).ToList()
            )
        )
        {
            var request = ApiRequest.Get(
                "/v1/catalog/services",
                new ReadOptions { Datacenter = name, RequireConsistent = true }
            );
            if ((await servers.QueryConsulAsync(request, cancellationToken)).Status == HttpStatusCode.OK)
            {
                reachable.Add(json);
            }
        }

        return Encoding.UTF8.GetBytes($"[{string.Join(',', reachable)}]");
    }

    private static PolledQuery PartitionsQuery() =>
        new(
            "list.partitions",
            ServerKind.Consul,
            static async (servers, cancellationToken) =>
                await servers.QueryConsulAsync(ApiRequest.Get("/v1/partitions"), cancellationToken) is var response
                && response.Status == HttpStatusCode.NotFound
                    ? throw new ApiException(
                        $"Partitions are an enterprise feature: Unexpected response code: 404 ({response.Text.Trim()})"
                    )
                    : (response.RequireOk().Body, PollInterval),
            static json =>
                ReadList(ConsulTypes.Partitions, json.Items().OrderBy(static it => it.At("Name").Text(), ByteOrder))
        )
        {
            IsShared = true,
        };

    public static string FormatQueryName(string kind, string argument) =>
        argument.Length == 0 ? kind : $"{kind}({argument})";
}
