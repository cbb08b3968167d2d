using System.Buffers.Binary;
using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.State.Operations;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Allocates the virtual IPs by which transparent proxies identify a connection's destination. Addresses count up from
/// 240.0.0.0, and the last released address is reused first. Any difference from Consul would shift all later
/// addresses, so the rules are exactly Consul's below cluster version 2. See docs/internals/state-store.md.
/// </summary>
public sealed partial class StateTransaction
{
    /// <summary>
    /// The key of the virtual IP in a service's tagged addresses. A gateway appends a colon and the name of the linked
    /// service.
    /// </summary>
    private const string VirtualAddressTag = "consul-virtual";

    // The offset of 255.255.255.253. The last two addresses of the range are not allocated.
    private const uint VirtualOffsetMax = 0x0ffffffd;

    /// <summary>The kinds of config entries whose name has a virtual address.</summary>
    private static readonly string[] KindsWithVirtualIP =
    [
        ConfigEntryKinds.ServiceDefaults,
        ConfigEntryKinds.ServiceResolver,
        ConfigEntryKinds.ServiceRouter,
        ConfigEntryKinds.ServiceSplitter,
        ConfigEntryKinds.ServiceIntentions,
    ];

    /// <summary>
    /// Consul releases an address that a proxy still advertises, and then gives the same address to the next service.
    /// </summary>
    private bool ProxiesKeepVirtualIPs => View.ClusterVersion.Version >= ClusterVersions.V2;

    /// <summary>
    /// Assigns manual virtual IPs to a service in addition to its automatic IP, and removes them from other services.
    /// </summary>
    /// <returns>
    /// The services that lost an address; null if the service has no virtual address, and nothing was done.
    /// </returns>
    public IReadOnlyList<PeeredServiceName>? AssignManualVirtualIPs(
        PeeredServiceName service,
        IReadOnlyList<string>? addresses
    )
    {
        if (Schema.VirtualIPs.Find(_store, Keys.Create(service.Peer, service.ServiceName.Name)) is not { } own)
        {
            return null;
        }

        var losers = new List<PeeredServiceName>();
        foreach (var other in StateView.ToList(Schema.VirtualIPs.Prefix(_store, [])))
        {
            var kept = (other.ManualIPs ?? []).Except(addresses ?? [], StringComparer.Ordinal).ToList();
            if (other != own && kept.Count < (other.ManualIPs?.Count ?? 0))
            {
                PutVirtualIP(other with { ManualIPs = kept.Count > 0 ? kept : null });
                losers.Add(other.Service);
            }
        }

        PutVirtualIP(own with { ManualIPs = addresses });
        return losers;
    }

    /// <summary>
    /// Returns the service with its allocated virtual IPs, which overwrite the same tagged addresses in the
    /// registration.
    /// </summary>
    private NodeService WithVirtualAddresses(string node, NodeService service)
    {
        if (!IsFeatureEnabled(FeatureFlags.VirtualIPs))
        {
            return service;
        }

        if (new ServiceRecord(node, service).ProxiedName is { Length: > 0 } name)
        {
            return WithOwnerAddresses(service, [(VirtualAddressTag, name)], service.EffectivePort);
        }

        if (service.Kind != ServiceKinds.TerminatingGateway || !IsFeatureEnabled(FeatureFlags.GatewayVirtualIPs))
        {
            return service;
        }

        var gateway = Schema.ConfigEntries.Find(
            _store,
            Keys.Create(ConfigEntryKinds.TerminatingGateway, service.Service)
        );
        return WithGatewayAddresses(service, NamesListedBy(gateway));
    }

    private NodeService WithGatewayAddresses(NodeService instance, List<string> listed) =>
        WithOwnerAddresses(instance, listed.ConvertAll(static name => ($"{VirtualAddressTag}:{name}", name)), port: 0);

    /// <summary>Sets each tagged address to the virtual address of its owner, which is the name of a service.</summary>
    private NodeService WithOwnerAddresses(NodeService service, List<(string Tag, string Owner)> owners, int port)
    {
        var addresses = new SortedDictionary<string, ServiceAddress>(StringComparer.Ordinal);
        foreach (var (tag, owner) in owners)
        {
            if (EnsureVirtualIP(new ServiceKey(owner, service.PeerName)) is { } address)
            {
                addresses[tag] = new ServiceAddress { Address = address, Port = port };
            }
        }

        return addresses.Count == 0
            ? service
            : service with
            {
                TaggedAddresses = WireMap.From(
                    (service.TaggedAddresses ?? WireMap<ServiceAddress>.Empty)
                        .Where(pair => !addresses.ContainsKey(pair.Key))
                        .Concat(addresses)
                ),
            };
    }

    /// <summary>
    /// An instance of a terminating gateway without the addresses of the services that its entry listed.
    /// </summary>
    private static NodeService WithoutGatewayAddresses(NodeService gateway) =>
        gateway.TaggedAddresses is { Count: > 0 } addresses
            ? gateway with
            {
                TaggedAddresses = WireMap.From(
                    addresses.Where(static pair =>
                        !pair.Key.StartsWith(VirtualAddressTag + ":", StringComparison.Ordinal)
                    )
                ),
            }
            : gateway;

    /// <summary>
    /// A config entry was written or deleted: for some kinds its name gets a virtual address, or may lose it.
    /// </summary>
    private void VirtualIPOfEntryChanged(ConfigEntry entry, bool isDeleted)
    {
        if (!KindsWithVirtualIP.Contains(entry.Kind) || entry.Name == Wildcard)
        {
            return;
        }

        if (isDeleted)
        {
            ReleaseVirtualIP(ServiceKey.Local(entry.Name));
        }
        else if (IsFeatureEnabled(FeatureFlags.VirtualIPs))
        {
            EnsureVirtualIP(ServiceKey.Local(entry.Name));
        }
    }

    /// <summary>
    /// Returns a service's virtual IP, and allocates one if necessary. Null if the range is exhausted.
    /// </summary>
    private string? EnsureVirtualIP(ServiceKey service)
    {
        if (Schema.VirtualIPs.Find(_store, Keys.Create(service)) is { } present)
        {
            return VirtualAddress.Format(present.IP);
        }

        if (TakeFreeVirtualIP() is not { } address)
        {
            return null;
        }

        PutVirtualIP(new ServiceVirtualIP { Service = service.ToWire(), IP = address });
        return VirtualAddress.Format(address);
    }

    /// <summary>
    /// Releases a virtual IP, unless the service has an instance, a config entry or a terminating gateway. A proxy
    /// alone keeps the IP only if <see cref="ProxiesKeepVirtualIPs"/>.
    /// </summary>
    private void ReleaseVirtualIP(ServiceKey service)
    {
        var key = Keys.Create(service);
        if (
            Schema.VirtualIPs.Find(_store, key) is not { } released
            || Schema.Instances.Any(_store, key)
            || Array.Exists(
                KindsWithVirtualIP,
                kind => Schema.ConfigEntries.Find(_store, Keys.Create(kind, service.Name)) is not null
            )
            || GatewaysListing(service.Name).Any()
            || (IsInMesh(service) && ProxiesKeepVirtualIPs)
        )
        {
            return;
        }

        Schema.VirtualIPs.Remove(_store, key);
        Schema.FreeVirtualIPs.Put(_store, new FreeVirtualIP { IP = released.IP });
        AdvanceVirtualIPIndexes(service.Peer);
    }

    private byte[]? TakeFreeVirtualIP()
    {
        FreeVirtualIP? free = null;
        foreach (var candidate in Schema.FreeVirtualIPs.Prefix(_store, []))
        {
            free = candidate;
            break;
        }

        if (free is { IsCounter: false, IP: { } given })
        {
            Schema.FreeVirtualIPs.Remove(_store, Schema.FreeVirtualIPs.GetKey(free));
            return given;
        }

        var offset = (free is null ? 0 : VirtualAddress.ReadOffset(free.IP)) + 1;
        if (offset > VirtualOffsetMax)
        {
            return null;
        }

        var address = IPAddress.Any.MapToIPv6().GetAddressBytes();
        BinaryPrimitives.WriteUInt32BigEndian(address.AsSpan(12), offset);
        Schema.FreeVirtualIPs.Put(_store, new FreeVirtualIP { IP = address, IsCounter = true });
        return address;
    }

    private void PutVirtualIP(ServiceVirtualIP address)
    {
        var present = Schema.VirtualIPs.Find(_store, Schema.VirtualIPs.GetKey(address));
        Schema.VirtualIPs.Put(
            _store,
            address with
            {
                CreateIndex = present?.CreateIndex ?? Index,
                ModifyIndex = Index,
            }
        );
        AdvanceVirtualIPIndexes(address.Service.Peer);
    }

    private void AdvanceVirtualIPIndexes(string peer)
    {
        IndexTable.Set(_store, IndexTable.VirtualIPs, Index);
        if (peer.Length > 0)
        {
            IndexTable.Set(_store, IndexTable.ImportedVirtualIPs, Index);
        }
    }

    private bool IsFeatureEnabled(string key) => Schema.Metadata.Find(_store, Keys.Create(key))?.Value == "true";
}
