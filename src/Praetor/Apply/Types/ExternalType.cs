using System.Text.Json.Nodes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.RestClient;
using Praetor.RestClient.Requests;
using Praetor.Server.Catalog;

namespace Praetor.Apply.Types;

/// <summary>
/// The services of external nodes. An object consists of a service, its checks, and its node with the node's own
/// checks. The status and the output of a check belong to the leader or to consul-esm.
/// </summary>
internal sealed class ExternalType() : ObjectType("external")
{
    // consul-esm adds this check to the nodes that it pings.
    private const string PingCheck = "externalNodeHealth";

    /// <summary>Files that describe one node differently would undo each other in every run.</summary>
    public static void RequireAgreement(IEnumerable<ManagedObject> objects, Problems problems)
    {
        foreach (var node in objects.Where(static it => it.Type == External).GroupBy(GetNode, NameCase.Comparer))
        {
            var first = node.First();
            foreach (var other in node.Where(it => !JsonNode.DeepEquals(ToNodeBody(it), ToNodeBody(first))))
            {
                problems.AddError(
                    other.File,
                    $"the node's fields and its checks without a ServiceID must be the same as in {first.File}"
                );
            }
        }
    }

    public override ManagedObject Parse(string name, string text, bool isHcl)
    {
        if (!CatalogRules.Apply(JsonBodies.ReadFile<RegisterRequest>(text)).TryGet(out var request, out var rejection))
        {
            throw new JsonFormatException(rejection.Text);
        }

        if (
            request.Service is not { } service
            || request.SkipNodeUpdate
            || request.NodeMeta?.GetValueOrDefault(ExternalNodes.MetaKey) != "true"
        )
        {
            throw new JsonFormatException(
                $"the file needs a Service and \"NodeMeta\": {{\"{ExternalNodes.MetaKey}\": \"true\"}}, and no SkipNodeUpdate"
            );
        }

        if (request.Checks?.FirstOrDefault(it => !BelongsTo(it, service)) is { } foreign)
        {
            throw new JsonFormatException(
                $"the check {foreign.CheckID} belongs to another service or to consul-esm. Remove it"
            );
        }

        RequireName(name, $"{request.Node}/{service.ID}");
        return Create(request, service) with { Registration = request };
    }

    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        const string Path = "/v1/catalog/nodes";
        var response = await api.SendAsync(ClusterApi.Read(Path).With("node-meta", $"{ExternalNodes.MetaKey}:true"));
        if (response.IsFiltered)
        {
            state.ReportFiltered(this, "");
        }

        var named = state.ListNamed(this).ToLookup(GetNode, NameCase.Comparer);
        var listed = ClusterApi.ToJson(response, Path).ListObjects().Select(static it => it.GetText("Node"));
        var names = listed
            .Where(it => state.Covers.Touches(this, $"{it}/"))
            .Union(named.Select(static it => it.Key), NameCase.Comparer);
        foreach (var (node, services, checks) in await api.ReadEachAsync([.. names], name => ReadNodeAsync(api, name)))
        {
            if (node is null)
            {
                continue;
            }

            if (!ExternalNodes.IsExternal(node))
            {
                var file = named[node.Name].FirstOrDefault()?.File ?? Directory;
                state.Problems.AddError(file, $"the node {node.Name} exists, and is not external. Choose another name");
                continue;
            }

            var request = new RegisterRequest
            {
                Node = node.Name,
                Address = node.Address,
                TaggedAddresses = node.TaggedAddresses,
                NodeMeta = node.Meta,
                Locality = node.Locality,
                Checks = checks,
            };
            foreach (var service in services)
            {
                state.Add(Create(request, service));
            }
        }
    }

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        wanted.Registration is { Service: { } service, NodeMeta: { } meta }
            ? MetadataRules.ValidateService(service.Kind, service.Meta)
                ?? MetadataRules.Validate(meta, allowsReserved: true)
            : null;

    public override (string Path, string Text) Export(ManagedObject item) =>
        ($"{EscapeName(GetNode(item))}/{EscapeName((item.Body?["Service"]).GetText("ID"))}.json", Describe(item));

    public override Stage Arrange(IReadOnlyList<Change> changes) =>
        Stage.Create(changes.GroupBy(static it => GetNode(it.Subject), NameCase.Comparer));

    // These two endpoints take the datacenter only from the body.
    public override async Task<string?> WriteAsync(ClusterApi api, Step step)
    {
        var item = step.Changes[0].Subject;
        if (item.Registration is not { Service: { } service } request)
        {
            await DeregisterAsync(api, item, "ServiceID", (item.Body?["Service"]).GetText("ID"));
            return null;
        }

        // A registration without the current status would make a healthy service critical.
        var (node, _, present) = await ReadNodeAsync(api, request.Node);
        List<HealthCheck> checks =
        [
            .. from check in request.Checks ?? []
            let old = present.Find(it => NameCase.Same(it.CheckID, check.CheckID)) ?? check
            select check with
            {
                Status = old.Status,
                Output = old.Output,
            },
        ];
        var body = JsonBodies.FromRecord(request with { Checks = checks, Datacenter = api.Datacenter, Token = "" });
        body["ID"] = node?.ID ?? request.ID;
        await api.PutAsync("/v1/catalog/register", body);
        foreach (
            var old in present.Where(old =>
                BelongsTo(old, service) && !checks.Exists(it => NameCase.Same(it.CheckID, old.CheckID))
            )
        )
        {
            await DeregisterAsync(api, item, "CheckID", old.CheckID);
        }

        return null;
    }

    private static Task DeregisterAsync(ClusterApi api, ManagedObject item, string field, string id) =>
        api.PutAsync(
            "/v1/catalog/deregister",
            new JsonObject
            {
                ["Datacenter"] = api.Datacenter,
                ["Node"] = GetNode(item),
                [field] = id,
            }
        );

    private static async Task<(
        Node? Node,
        IReadOnlyList<NodeService> Services,
        List<HealthCheck> Checks
    )> ReadNodeAsync(ClusterApi api, string name)
    {
        async Task<JsonNode> GetAsync(string path)
        {
            var response = await api.SendAsync(ClusterApi.Read(path));
            return response.IsFiltered
                ? throw new ApiException($"the token may not read the node {name} and all of its services")
                : ClusterApi.ToJson(response, path);
        }

        var json = await GetAsync($"/v1/catalog/node-services/{GoUrl.Segment(name)}");
        var list = json is JsonObject ? JsonBodies.ToRecord<NodeServiceList>(json) : NodeServiceList.Empty;
        var checks = list.Node is null ? null : await GetAsync($"/v1/health/node/{GoUrl.Segment(name)}");
        return (list.Node, list.Services ?? [], [.. checks.ListObjects().Select(JsonBodies.ToRecord<HealthCheck>)]);
    }

    private static string GetNode(ManagedObject item) =>
        item.Body is { } body ? body.GetText("Node") : item.Name.Split('/')[0];

    private static bool BelongsTo(HealthCheck check, NodeService service) =>
        check.CheckID != PingCheck && (check.ServiceID.Length == 0 || NameCase.Same(check.ServiceID, service.ID));

    private static JsonObject ToNodeBody(ManagedObject item)
    {
        var body = item.Type.ToBody(item);
        body.Remove("Service");
        body["Checks"] = new JsonArray([
            .. body["Checks"]
                .ListObjects()
                .Where(static it => it["ServiceID"] is null)
                .Select(static it => it.DeepClone()),
        ]);
        return body;
    }

    private ManagedObject Create(RegisterRequest request, NodeService service)
    {
        var checks =
            from check in request.Checks ?? []
            where BelongsTo(check, service)
            select check with
            {
                Node = "",
                Status = "",
                Output = "",
                ServiceName = "",
                ServiceTags = null,
                Type = "",
            };
        var body = JsonBodies.FromRecord(
            request with
            {
                Datacenter = "",
                Token = "",
                Checks = [.. checks.OrderBy(static it => it.CheckID, StringComparer.Ordinal)],
                Service = NamedPorts.Normalize(service) with
                {
                    // The servers store weights of 1 in place of missing or invalid weights.
                    Weights =
                        service.Weights is { } weights and not { Passing: 1, Warning: 1 }
                        && weights.ValidateRange() is null
                            ? weights
                            : null,
                },
            }
        );
        // The servers assign this address.
        JsonBodies.RemoveFields(
            body,
            static (name, value) => name == "consul-virtual" || value is JsonObject { Count: 0 }
        );
        return new ManagedObject(this, $"{request.Node}/{service.ID}") { Body = body };
    }
}
