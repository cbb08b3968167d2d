using System.Buffers;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Protos;
using Praetor.Model.Proxies;
using Praetor.Server.Catalog;
using Praetor.State;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Checks what a peer has sent, and rewrites it so that it is under the peer's name and means nothing else here. Pure.
/// </summary>
internal static class ImportRules
{
    private const int HostLengthMax = 253;

    // An exporter appends to the ID of the service, which may have the greatest length of a name already.
    private const int CheckIdLengthMax = 2048;

    private static readonly SearchValues<char> HostCharacters = SearchValues.Create(
        "-.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz"
    );

    /// <summary>Why the instances of the resource with this name are refused; null if they may be imported.</summary>
    public static string? FaultOf(string name, IReadOnlyList<CheckServiceNode> instances)
    {
        var ids = new HashSet<(string Node, string Kind, string Id)>();
        var nodesById = new Dictionary<string, string>(NameCase.Comparer);
        foreach (var instance in instances)
        {
            if (instance is not { Node: { Name.Length: > 0 } node, Service: { ID.Length: > 0 } service })
            {
                return "an instance has no node name or no service ID";
            }

            var (onNode, checks) = (NameCase.Lower(node.Name), instance.Checks ?? []);
            var fault =
                FaultOfNode(node)
                ?? FaultOfService(name, service)
                ?? checks.Select(check => FaultOfCheck(check, service)).FirstOrDefault(static it => it is not null)
                ?? (
                    ids.Add((onNode, "service", NameCase.Lower(service.ID)))
                    && checks.All(check => ids.Add((onNode, "check", NameCase.Lower(check.CheckID))))
                    && (node.ID.Length == 0 || nodesById.TryAdd(node.ID, onNode) || nodesById[node.ID] == onNode)
                        ? null
                        : "two nodes, instances or checks have the same ID"
                );
            if (fault is not null)
            {
                return fault;
            }
        }

        return null;
    }

    /// <summary>
    /// Instances without a fault as the catalog will have them, but for indexes and virtual addresses. If the
    /// cluster version has no named ports, the instances keep only their default port.
    /// </summary>
    public static List<ImportedInstance> Rewritten(
        string peer,
        IReadOnlyList<CheckServiceNode> instances,
        bool dropsPorts = false
    )
    {
        // A node that differed between its instances would be rewritten for each, with all that is on it. The shortest
        // form is taken: each entry of the log repeats the node, so one long form would make a message a thousand times
        // longer there.
        var nodes = instances
            .Select(static it => it.Node ?? Node.Empty)
            .GroupBy(static it => it.Name, NameCase.Comparer)
            .Select(static forms => forms.MinBy(static it => WireRecords.LengthOf(it)) ?? Node.Empty)
            .Select(it => it with { PeerName = peer, Partition = "", CreateIndex = 0, ModifyIndex = 0 })
            .ToDictionary(static it => it.Name, NameCase.Comparer);
        List<ImportedInstance> rewritten = [];
        foreach (var instance in instances)
        {
            var (node, service) = (
                nodes[instance.Node?.Name ?? ""],
                Rewritten(peer, instance.Service ?? NodeService.Empty, dropsPorts)
            );
            rewritten.Add(new(node, service, [.. (instance.Checks ?? []).Select(it => Rewritten(it, node, service))]));
        }

        return rewritten;
    }

    /// <summary>
    /// Why a bundle is refused, apart from the content of its certificates; null if it may be stored.
    /// </summary>
    public static string? FaultOf(PeeringTrustBundle bundle, StateView view)
    {
        if (!IsHost(bundle.TrustDomain))
        {
            return "the trust domain is not a valid host name";
        }

        // In the patterns of intentions a dot matches any character, so with another number of dots a domain could pass
        // for another.
        if (bundle.TrustDomain.AsSpan().Count('.') != 1)
        {
            return "the trust domain does not have exactly one dot";
        }

        if (bundle.ExportedPartition.Length > 0 && !IsHost(bundle.ExportedPartition))
        {
            return "the partition name is invalid";
        }

        // Without roots a dialer would use no TLS.
        if (bundle.RootPems.Count is 0 or > SizeLimits.Peers.Roots)
        {
            return $"a trust bundle needs 1 to {SizeLimits.Peers.Roots} root certificates";
        }

        if (RootsOfOwner(bundle, view) is { } owned && bundle.RootPems.Any(root => !owned.Contains(root.Trim())))
        {
            return "the trust domain belongs to this cluster or to another peer, but the root certificates differ";
        }

        return null;
    }

    /// <summary>
    /// Why the list of exported names is refused. Each read of the peering repeats it in JSON, where an escaped
    /// character takes six bytes.
    /// </summary>
    public static string? FaultOfNames(IReadOnlyList<string> names) =>
        names.Sum(static name => name.Length * (name.AsSpan().ContainsAnyExcept(HostCharacters) ? 6L : 1))
        > SizeLimits.Peers.NamesBytes
            ? SizeLimits.Reject($"the names would take more than {SizeLimits.Peers.NamesBytes} bytes")
            : null;

    /// <summary>Why the addresses of an acceptor are refused; null if they may be stored.</summary>
    public static string? FaultOfAddresses(IReadOnlyList<string> addresses) =>
        addresses.Count == 0 ? "the list of addresses is empty"
        : addresses.All(IsAddress) ? null
        : "an address is not host:port";

    private static string? FaultOfNode(Node node) =>
        NameLength.FaultOf(("Node name", node.Name), ("Node address", node.Address))
        ?? (node.ID.Length == 0 || Guid.TryParseExact(node.ID, "D", out _) ? null : "a node ID is not a UUID");

    private static string? FaultOfService(string name, NodeService service) =>
        NameLength.FaultOf(("Service name", name), ("Service ID", service.ID), ("Service address", service.Address))
        ?? (name.Length > 0 && NameCase.Same(service.Service, name) ? null : "an instance belongs to another service")
        ?? MetadataRules.FaultOfService(service.Kind, service.Meta)
        ?? service.Kind switch
        {
            ServiceKinds.Typical => null,
            ServiceKinds.ConnectProxy
                when ExportedInstances.DestinationOf(name) is { Length: > 0 } destination
                    && NameCase.Same(destination, service.Proxy.DestinationServiceName) => null,
            _ => "an instance is neither a typical instance nor a proxy of the exported service",
        };

    private static string? FaultOfCheck(HealthCheck check, NodeService service)
    {
        if (check.CheckID.Length == 0)
        {
            return "a check has no ID";
        }

        if (!NameCase.Same(check.ServiceID, service.ID))
        {
            return "a check does not belong to its instance";
        }

        // It would reserve the node's name, so that the state refuses some entries of an import and applies the others.
        if (NameCase.Same(check.CheckID, MemberRegistration.SerfHealth))
        {
            return "a check uses the ID that is reserved for the gossip health check";
        }

        if (check.CheckID.Length > CheckIdLengthMax)
        {
            return "the ID of a check is too long";
        }

        return null;
    }

    private static NodeService Rewritten(string peer, NodeService service, bool dropsPorts) =>
        ExportedInstances.WithoutVirtualAddress(service) with
        {
            PeerName = peer,
            Ports = dropsPorts || NamedPorts.FaultOf(service.Port, service.Ports) is not null ? null : service.Ports,
            Weights =
                service.Weights is { } weights && weights.FaultOfRange() is null
                    ? weights
                    : new() { Passing = 1, Warning = 1 },
            Proxy =
                service.Kind == ServiceKinds.Typical
                    ? ConnectProxyConfig.Empty
                    : new()
                    {
                        DestinationServiceName = service.Proxy.DestinationServiceName,
                        DestinationServiceID = service.Proxy.DestinationServiceID,
                    },
            Connect =
                service.Kind == ServiceKinds.Typical
                    ? ServiceConnect.Empty
                    : new() { PeerMeta = service.Connect.PeerMeta },
            LocallyRegisteredAsSidecar = false,
            CreateIndex = 0,
            ModifyIndex = 0,
        };

    private static HealthCheck Rewritten(HealthCheck check, Node node, NodeService service) =>
        new()
        {
            Node = node.Name,
            CheckID = check.CheckID,
            Name = check.Name,
            // A catalog takes any text as a status, and Consul exports it.
            Status =
                HealthStatus.IsValid(check.Status) || check.Status == HealthStatus.Maintenance
                    ? check.Status
                    : HealthStatus.Warning,
            ServiceID = service.ID,
            ServiceName = service.Service,
            ServiceTags = service.Tags,
            PeerName = service.PeerName,
        };

    /// <summary>
    /// Proxies trust the roots of a bundle for all identities of its trust domain. So a domain belongs to this cluster,
    /// or to the peer that has had it longest, and other peerings with that mesh may only repeat the owner's roots.
    /// Null if the sender is the owner.
    /// </summary>
    private static HashSet<string>? RootsOfOwner(PeeringTrustBundle bundle, StateView view)
    {
        if (view.CARoots(null) is var own && NameCase.Same(own.TrustDomain, bundle.TrustDomain))
        {
            return [.. (own.Roots ?? []).Select(static root => root.RootCert.Trim())];
        }

        var owner = view.TrustBundles(null)
            .Value.Where(it => NameCase.Same(it.TrustDomain, bundle.TrustDomain))
            .MinBy(static it => it.CreateIndex);
        var stored = view.TrustBundle(null, bundle.PeerName).Value;
        if (owner is null || NameCase.Same(owner.PeerName, bundle.PeerName))
        {
            return null;
        }

        // A bundle keeps its first index, so an older peer that changed its domain would become the owner.
        if (stored is not null && !NameCase.Same(stored.TrustDomain, bundle.TrustDomain))
        {
            return [];
        }

        return [.. owner.RootPems.Select(static root => root.Trim())];
    }

    private static bool IsHost(string text) =>
        text.Length is > 0 and <= HostLengthMax && !text.AsSpan().ContainsAnyExcept(HostCharacters);

    private static bool IsAddress(string address) =>
        HostPort.TrySplit(address, out var host, out _) && IsHost(host.Replace(':', '.').Replace('%', '.'));
}

/// <summary>An instance that has passed <see cref="ImportRules"/>.</summary>
internal sealed record ImportedInstance(Node Node, NodeService Service, IReadOnlyList<HealthCheck> Checks);
