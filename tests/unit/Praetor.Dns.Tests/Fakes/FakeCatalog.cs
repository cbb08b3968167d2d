using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Dns.Tests.Fakes;

/// <summary>
/// A server with a catalog in memory. It responds at once, as the one in the process does, or when told to.
/// </summary>
public sealed class FakeCatalog : IServerLink
{
    private readonly List<CheckServiceNode> _instances = [];
    private readonly List<Node> _nodes = [];

    /// <summary>Every call fails with it.</summary>
    public RpcError? Error { get; set; }

    /// <summary>Calls wait for it, as those to a server elsewhere do.</summary>
    public TaskCompletionSource? Delay { get; set; }

    /// <summary>
    /// Whether it is one of Consul's servers, which do not know Praetor's own methods and do not filter by health.
    /// </summary>
    public bool IsConsul { get; set; }

    /// <summary>How old stale responses are.</summary>
    public TimeSpan LastContact { get; set; }

    /// <summary>What prepared queries find, by name.</summary>
    public SortedList<string, PreparedQueryExecuteResponse> Queries { get; } = new(StringComparer.Ordinal);

    /// <summary>Virtual addresses by service.</summary>
    public SortedList<string, string> VirtualIPs { get; } = new(StringComparer.Ordinal);

    /// <summary>The requests that came.</summary>
    public List<object> Requests { get; } = [];

    public Node AddNode(string name, string address, params (string Key, string Value)[] meta)
    {
        var node = new Node
        {
            Name = name,
            Address = address,
            Datacenter = "dc1",
            Meta = new SortedList<string, string>(
                meta.ToDictionary(pair => pair.Key, pair => pair.Value),
                StringComparer.Ordinal
            ),
        };
        _nodes.Add(node);
        return node;
    }

    public CheckServiceNode Add(Node node, NodeService service, params string[] checkStatuses)
    {
        var instance = new CheckServiceNode
        {
            Node = node,
            Service = service,
            Checks = [.. checkStatuses.Select(status => new HealthCheck { Status = status })],
        };
        _instances.Add(instance);
        return instance;
    }

    /// <summary>A node with one instance.</summary>
    public CheckServiceNode Add(string node, string nodeAddress, string service, int port, params string[] statuses) =>
        Add(AddNode(node, nodeAddress), new NodeService { Service = service, Port = port }, statuses);

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        Requests.Add(request!);
        if (Delay is { } delay)
        {
            await delay.Task.WaitAsync(cancellationToken);
        }

        if (Error is { } error)
        {
            return error;
        }

        object reply = request switch
        {
            ServiceSpecificRequest { Datacenter: not "dc1" } or NodeSpecificRequest { Datacenter: not "dc1" } =>
                new RpcError(RpcErrorCode.UnknownDatacenter, WellKnownErrors.NoDatacenterPath),
            AddressOwnerRequest when IsConsul => new RpcError(
                RpcErrorCode.UnknownMethod,
                "rpc: can't find method Praetor.AddressOwner"
            ),
            AddressOwnerRequest owned => new AddressOwner
            {
                Node = _nodes.Find(node => node.Address == owned.Address),
                Service = _instances.Find(it => it.Service!.Address == owned.Address)?.Service!.Service ?? "",
            },
            PreparedQueryExecuteRequest query => Queries.TryGetValue(query.QueryIDOrName, out var found)
                ? found with
                {
                    Nodes = query.Limit > 0 ? found.Nodes?.Take(query.Limit).ToList() : found.Nodes,
                }
                : RpcError.QueryNotFound,
            ServiceSpecificRequest service when typeof(TReply) == typeof(string) => VirtualIPs.GetValueOrDefault(
                service.ServiceName,
                ""
            ),
            ServiceSpecificRequest { ServiceAddress.Length: > 0 } byAddress => Services(byAddress.ServiceAddress),
            ServiceSpecificRequest byName => Instances(byName),
            NodeSpecificRequest byName => NodeServices(byName),
            DCSpecificRequest => new IndexedNodes { Nodes = _nodes },
            _ => throw new NotSupportedException(method.Name),
        };
        return reply is RpcError failed ? failed : (TReply)reply;
    }

    private IndexedCheckServiceNodes Instances(ServiceSpecificRequest request) =>
        new()
        {
            Nodes = new InstanceList([
                .. _instances.Where(instance =>
                    !request.Connect
                    && !request.Ingress
                    && string.Equals(instance.Service!.Service, request.ServiceName, StringComparison.OrdinalIgnoreCase)
                    && instance.Node!.PeerName == request.PeerName
                    && (
                        !request.TagFilter
                        || request.ServiceTags!.All(tag => instance.Service.Tags?.Contains(tag) == true)
                    )
                    && instance.Checks!.All(check =>
                        IsConsul
                        || check.Status == HealthStatus.Passing
                        || (
                            request.HealthFilterType == InstanceFilter.NotCritical
                            && check.Status == HealthStatus.Warning
                        )
                    )
                ),
            ]),
            LastContact = request.AllowStale ? Foundation.Text.GoDuration.From(LastContact) : default,
        };

    private IndexedServiceNodes Services(string address) =>
        new()
        {
            ServiceNodes =
            [
                .. _instances
                    .Where(instance =>
                        instance.Service!.Address == address
                        || (
                            IsConsul
                            && instance.Service.TaggedAddresses?.Values.Any(it => it.Address == address) == true
                        )
                    )
                    .Select(instance => new ServiceNode
                    {
                        ServiceName = instance.Service!.Service,
                        ServiceAddress = instance.Service.Address,
                    }),
            ],
        };

    private IndexedNodeServices NodeServices(NodeSpecificRequest request)
    {
        var node = _nodes.Find(node =>
            string.Equals(node.Name, request.Node, StringComparison.OrdinalIgnoreCase)
            && node.PeerName == request.PeerName
        );
        return new IndexedNodeServices { NodeServices = node is null ? null : new NodeServices { Node = node } };
    }
}
