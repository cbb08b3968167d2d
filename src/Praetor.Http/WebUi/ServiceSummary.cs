using System.Text.Json;
using Praetor.Model.Catalog;
using Praetor.Model.Json;

namespace Praetor.Http.WebUi;

/// <summary>Accumulates the instances and proxies of a service into one row of the web UI's list of services.</summary>
internal sealed class ServiceSummary
{
    // The set stays in memory until the client has read the response. Further tags are omitted.
    private const int TagsMax = 10_000;

    private readonly HashSet<string> _tags = [];
    private readonly HashSet<string> _sources = [];

    // The node of each instance, so a name may repeat.
    private readonly List<string> _nodes = [];

    // The nodes whose own checks are counted. Such a check counts once, however many instances the node has.
    private readonly HashSet<string> _countedNodes = [];
    private int _passing;
    private int _warning;
    private int _critical;

    private string _kind = "";
    private bool _isNative;
    private bool _hasProxy;
    private bool _areProxiesTransparent = true;

    public required string Name { get; init; }

    public required string Peer { get; init; }

    public string Datacenter { get; set; } = "";

    /// <summary>Whether a registered gateway serves this service.</summary>
    public bool HasGateway { get; set; }

    /// <summary>How many services this gateway serves.</summary>
    public int AssociatedServiceCount { get; set; }

    /// <summary>The hosts and ports at which an ingress gateway offers this service.</summary>
    public SortedSet<string> GatewayAddresses { get; } = new(StringComparer.Ordinal);

    /// <summary>Call it only once for each instance.</summary>
    public void AddInstance(Node node, NodeService service, IReadOnlyList<HealthCheck>? checks)
    {
        _kind = service.Kind;
        Datacenter = node.Datacenter;
        _isNative |= service.Connect.Native;
        _nodes.Add(node.Name);
        for (var (at, room) = (0, TagsMax - _tags.Count); at < service.Tags?.Count && at < room; at++)
        {
            _tags.Add(service.Tags[at]);
        }

        if (service.Meta?.GetValueOrDefault("external-source") is { Length: > 0 } source)
        {
            _sources.Add(source);
        }

        CountChecks(node, checks);
    }

    /// <summary>Call it only once for each proxy.</summary>
    public void AddProxy(Node node, NodeService proxy, IReadOnlyList<HealthCheck>? checks)
    {
        _hasProxy = true;
        _areProxiesTransparent &= proxy.Proxy.Mode == "transparent";
        // A proxy that is its own destination is also an instance.
        if (proxy.Service != Name)
        {
            CountChecks(node, checks);
        }
    }

    public void Write(Utf8JsonWriter json, bool withConnections)
    {
        json.WriteStartObject();
        WriteMembers(json);
        if (withConnections)
        {
            json.WriteBoolean("ConnectedWithProxy", _hasProxy);
            json.WriteBoolean("ConnectedWithGateway", HasGateway);
        }

        json.WriteEndObject();
    }

    /// <summary>Appends the members that every list of services has to an object that was begun.</summary>
    public void WriteMembers(Utf8JsonWriter json)
    {
        if (_kind.Length > 0)
        {
            json.WriteString("Kind", _kind);
        }

        json.WriteString(nameof(Name), Name);
        json.WriteString(nameof(Datacenter), Datacenter);
        WriteSet(json, "Tags", _tags);
        WriteSet(json, "Nodes", _nodes);
        WriteSet(json, "ExternalSources", _sources);
        json.WriteNumber("InstanceCount", _nodes.Count);
        json.WriteNumber("ChecksPassing", _passing);
        json.WriteNumber("ChecksWarning", _warning);
        json.WriteNumber("ChecksCritical", _critical);
        WriteGateway(json);
        json.WriteBoolean("TransparentProxy", _hasProxy && _areProxiesTransparent);
        json.WriteBoolean("ConnectNative", _isNative);
        if (Peer.Length > 0)
        {
            json.WriteString("PeerName", Peer);
        }
    }

    private void CountChecks(Node node, IReadOnlyList<HealthCheck>? checks)
    {
        var isNewNode = _countedNodes.Add(node.Name);
        for (var at = 0; at < checks?.Count; at++)
        {
            if (checks[at] is { Status: var status } check && (isNewNode || check.ServiceID.Length > 0))
            {
                _passing += status == HealthStatus.Passing ? 1 : 0;
                _warning += status == HealthStatus.Warning ? 1 : 0;
                _critical += status == HealthStatus.Critical ? 1 : 0;
            }
        }
    }

    private void WriteGateway(Utf8JsonWriter json)
    {
        json.WriteStartObject("GatewayConfig");
        if (AssociatedServiceCount > 0)
        {
            json.WriteNumber(nameof(AssociatedServiceCount), AssociatedServiceCount);
        }

        if (GatewayAddresses.Count > 0)
        {
            WriteSet(json, "Addresses", GatewayAddresses);
        }

        json.WriteEndObject();
    }

    private static void WriteSet(Utf8JsonWriter json, string name, IReadOnlyCollection<string> texts)
    {
        json.WritePropertyName(name);
        JsonWrite.List<string>(
            json,
            texts.Count == 0 ? null : [.. texts.Order(StringComparer.Ordinal).Distinct(StringComparer.Ordinal)],
            static (it, text) => it.WriteStringValue(text)
        );
    }
}
