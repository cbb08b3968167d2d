using System.Net;
using System.Text.Json;
using Praetor.Renderer.Queries;
using Praetor.RestClient.Acl;
using Praetor.RestClient.Requests;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Consul;

/// <summary>A node with its services. Without a name it is the agent's own node.</summary>
/// <remarks>
/// An agent that restarts leaves the catalog. Its node then returns without services, until the agent's first
/// anti-entropy sync. Neither state describes the node, so templates keep the last result during both.
/// </remarks>
internal sealed class NodeQuery : BlockingQuery
{
    private const string Prefix = "/v1/catalog/node/";

    // The first sync takes a few seconds. After this time the catalog's state counts, because the catalog may never
    // accept one of the agent's services.
    private static readonly TimeSpan SyncTimeMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan SyncPollInterval = TimeSpan.FromMilliseconds(250);

    private readonly string _name;
    private bool _isOwn;
    private bool _mayLackServices;
    private bool _hasRead;

    public NodeQuery(QueryText text)
        : base(
            CatalogFunctions.FormatQueryName("catalog.node", text["name"] + text.Scope),
            ServerKind.Consul,
            Prefix + RequestPaths.EscapeName(text["name"]),
            ReadNode
        )
    {
        _name = text["name"];
        _isOwn = _name.Length == 0;
        Parameters = text.CatalogParameters;
        Permission = "node:read on the node, and service:read on its services";
        // The endpoint also accepts a node's ID, which no rule names.
        Needs = [Guid.TryParse(_name, out _) ? RequiredRead.AnyNode : new RequiredRead("node", _name)];
    }

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        if (_name.Length == 0 && index == 0)
        {
            var own = ReadAgentName(
                await servers.QueryConsulAsync(ApiRequest.Get("/v1/agent/self"), cancellationToken)
            );
            Path = Prefix + GoUrl.Segment(own);
            Needs = [new RequiredRead("node", own)];
        }

        _mayLackServices |= index == 0;
        var reading = await base.ReadAsync(servers, index, cancellationToken);
        // Only a missing node or a failed request suggests a restart. Asking for each node would double the requests.
        if (!_isOwn && (IsEmpty(reading.Body) || (index == 0 && _hasRead)))
        {
            _isOwn = await NamesAgentAsync(servers, cancellationToken);
        }

        _hasRead = true;
        var began = servers.Time.GetTimestamp();
        while (
            _isOwn
            && _mayLackServices
            && !IsEmpty(reading.Body)
            && servers.Time.GetElapsedTime(began) < SyncTimeMax
            && await LacksLocalServiceAsync(servers, reading, cancellationToken)
        )
        {
            await Task.Delay(SyncPollInterval, servers.Time, cancellationToken);
            reading = await base.ReadAsync(servers, index: 0, cancellationToken);
        }

        var isMissing = IsEmpty(reading.Body);
        _mayLackServices = isMissing;
        return isMissing && _isOwn ? reading with { Body = null } : reading;
    }

    private static string ReadAgentName(ApiResponse self) =>
        Parse(self.RequireOk().Body, static json => json.At("Config").At("NodeName").Text());

    private static async Task<bool> LacksLocalServiceAsync(
        Servers servers,
        Reading reading,
        CancellationToken cancellationToken
    )
    {
        var local = await servers.QueryConsulAsync(ApiRequest.Get("/v1/agent/services"), cancellationToken);
        return !IsBlocked(local)
            && Parse(local.RequireOk().Body, ListIds)
                .Except(
                    Parse(reading.Body ?? [], static node => ListIds(node.At("Services"))),
                    StringComparer.OrdinalIgnoreCase
                )
                .Any();

        static List<string> ListIds(JsonElement services) => [.. services.Members().Select(static it => it.Name)];
    }

    /// <summary>Whether the template has spelled out the name of the agent's own node.</summary>
    private async Task<bool> NamesAgentAsync(Servers servers, CancellationToken cancellationToken)
    {
        if (GetParameter("peer").Length > 0)
        {
            return false;
        }

        var self = await servers.QueryConsulAsync(ApiRequest.Get("/v1/agent/self"), cancellationToken);
        return !IsBlocked(self)
            && ReadAgentName(self).Equals(_name, StringComparison.OrdinalIgnoreCase)
            && GetParameter("dc") is var datacenter
            && (
                datacenter.Length == 0
                || datacenter == Parse(self.Body, static json => json.At("Config").At("Datacenter").Text())
            );
    }

    // The token may lack agent:read, and a reverse proxy may expose only the catalog.
    private static bool IsBlocked(ApiResponse response) =>
        response.Status is HttpStatusCode.Forbidden or HttpStatusCode.NotFound;

    private static GoStruct ReadNode(JsonElement json)
    {
        var services = json.At("Services")
            .Members()
            .Select(static it => it.Value)
            .OrderBy(static it => it.At("Service").Text(), ByteOrder)
            .ThenBy(static it => it.At("ID").Text(), ByteOrder)
            .Select(static it => Record(ConsulTypes.NodeService, it, ("Port", FindPort(it))));
        return Record(
            ConsulTypes.NodeWithServices,
            json,
            ("Services", json.IsAbsent() ? ConsulTypes.NodeServices.Zero : ToList(ConsulTypes.NodeServices, services))
        );
    }

    // This endpoint omits Port if the instance has named ports.
    private static JsonElement FindPort(JsonElement service) =>
        service
            .At("Ports")
            .Items()
            .FirstOrDefault(static it => it.At("Default").ValueKind == JsonValueKind.True, service)
            .At("Port");
}
