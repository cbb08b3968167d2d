using System.Buffers;
using Praetor.Foundation.Ids;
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
/// Validates what a peer has sent, and rewrites it so that it affects only records under the peer's name. Pure.
/// </summary>
internal static class ImportRules
{
    private const int HostLengthMax = 253;

    // An exporter appends a suffix to the service ID, which may already have the maximum name length.
    private const int CheckIdLengthMax = 2048;

    private static readonly SearchValues<char> HostCharacters = SearchValues.Create(
        "-.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz"
    );

    /// <summary>Validates the instances of a resource. Returns the error text, or null.</summary>
    public static string? Validate(string name, IReadOnlyList<CheckServiceNode> instances)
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
                ValidateNode(node)
                ?? ValidateService(name, service)
                ?? checks.Select(check => ValidateCheck(check, service)).FirstOrDefault(static it => it is not null)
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
    /// Converts validated instances to their catalog form, without indexes and virtual IPs. If the cluster version has
    /// no named ports, the instances keep only their default port.
    /// </summary>
    public static List<ImportedInstance> Rewritten(
        string peer,
        IReadOnlyList<CheckServiceNode> instances,
        bool dropsPorts = false
    )
    {
        // Use one version of each node. Otherwise each instance would rewrite the node and everything on it. Choose the
        // shortest version, because each log entry repeats the node, and a long version could grow a message a
        // thousandfold in the log.
        var nodes = instances
            .Select(static it => it.Node ?? Node.Empty)
            .GroupBy(static it => it.Name, NameCase.Comparer)
            .Select(static forms => forms.MinBy(static it => WireRecords.GetLength(it)) ?? Node.Empty)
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
    /// Validates a trust bundle, except for the content of its certificates. Returns the error text, or null.
    /// </summary>
    public static string? Validate(PeeringTrustBundle bundle, StateView view)
    {
        if (!IsHost(bundle.TrustDomain))
        {
            return "the trust domain is not a valid host name";
        }

        // A dot matches any character in the patterns of intentions, so a domain with a different number of dots could
        // impersonate another domain.
        if (bundle.TrustDomain.AsSpan().Count('.') != 1)
        {
            return "the trust domain does not have exactly one dot";
        }

        if (bundle.ExportedPartition.Length > 0 && !IsHost(bundle.ExportedPartition))
        {
            return "the partition name is invalid";
        }

        // Require a root certificate, because a dialer would otherwise connect without TLS.
        if (bundle.RootPems.Count is 0 or > SizeLimits.Peers.Roots)
        {
            return $"a trust bundle needs 1 to {SizeLimits.Peers.Roots} root certificates";
        }

        if (FindOwnerRoots(bundle, view) is { } owned && bundle.RootPems.Any(root => !owned.Contains(root.Trim())))
        {
            return "the trust domain belongs to this cluster or to another peer, but the root certificates differ";
        }

        return null;
    }

    /// <summary>
    /// Checks the size of the exported names. Each read of the peering returns them in JSON, where an escaped character
    /// takes six bytes.
    /// </summary>
    public static string? ValidateNames(IReadOnlyList<string> names) =>
        names.Sum(static name => name.Length * (name.AsSpan().ContainsAnyExcept(HostCharacters) ? 6L : 1))
        > SizeLimits.Peers.NamesBytes
            ? SizeLimits.Reject($"the names would take more than {SizeLimits.Peers.NamesBytes} bytes")
            : null;

    /// <summary>Validates an acceptor's addresses. Returns the error text, or null.</summary>
    public static string? ValidateAddresses(IReadOnlyList<string> addresses) =>
        addresses.Count == 0 ? "the list of addresses is empty"
        : addresses.All(IsAddress) ? null
        : "an address is not host:port";

    private static string? ValidateNode(Node node) =>
        NameLength.Validate(("Node name", node.Name), ("Node address", node.Address))
        ?? (node.ID.Length == 0 || UuidText.IsValid(node.ID) ? null : "a node ID is not a UUID");

    private static string? ValidateService(string name, NodeService service) =>
        NameLength.Validate(("Service name", name), ("Service ID", service.ID), ("Service address", service.Address))
        ?? (name.Length > 0 && NameCase.Same(service.Service, name) ? null : "an instance belongs to another service")
        ?? MetadataRules.ValidateService(service.Kind, service.Meta)
        ?? service.Kind switch
        {
            ServiceKinds.Typical => null,
            ServiceKinds.ConnectProxy
                when ExportedInstances.FindDestination(name) is { Length: > 0 } destination
                    && NameCase.Same(destination, service.Proxy.DestinationServiceName) => null,
            _ => "an instance is neither a typical instance nor a proxy of the exported service",
        };

    private static string? ValidateCheck(HealthCheck check, NodeService service)
    {
        if (check.CheckID.Length == 0)
        {
            return "a check has no ID";
        }

        if (!NameCase.Same(check.ServiceID, service.ID))
        {
            return "a check does not belong to its instance";
        }

        // An imported serfHealth check would reserve the node's name, and the state store would then apply only part of
        // an import.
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
        ExportedInstances.WithoutVirtualAddress(RewritePorts(service, dropsPorts)) with
        {
            PeerName = peer,
            Weights =
                service.Weights is { } weights && weights.ValidateRange() is null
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

    /// <summary>An instance whose named ports cannot be stored keeps its default port as its only port.</summary>
    private static NodeService RewritePorts(NodeService service, bool dropsPorts) =>
        dropsPorts || NamedPorts.Validate(service.Port, service.Ports) is not null
            ? service with
            {
                Port = service.EffectivePort,
                Ports = null,
            }
            : NamedPorts.Normalize(service);

    private static HealthCheck Rewritten(HealthCheck check, Node node, NodeService service) =>
        new()
        {
            Node = node.Name,
            CheckID = check.CheckID,
            Name = check.Name,
            // Treat an unknown status as a warning. The peer's catalog accepts any text, and Consul exports it.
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
    /// Returns the root certificates that the sender may use for the trust domain, or null if the sender owns the
    /// domain. Proxies trust a bundle's roots for every identity in its domain. A domain therefore belongs to this
    /// cluster or to the peer that has had it longest, and other peerings may only repeat the owner's roots.
    /// </summary>
    private static HashSet<string>? FindOwnerRoots(PeeringTrustBundle bundle, StateView view)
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

        // Allow no roots if a peer switches to this domain. Its bundle keeps its creation index, so an older peer could
        // otherwise become the domain's owner.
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
