using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.State.Operations;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    private const string Wildcard = "*";
    private const string ConsulService = "consul";

    /// <summary>
    /// The names that the entry of a terminating gateway lists. A wildcard is a name like any other here.
    /// </summary>
    private static List<string> NamesListedBy(ConfigEntry? gateway) =>
        [.. (gateway?.As<TerminatingGateway>().Services ?? []).Select(static service => service.Name)];

    private List<ConfigEntry> ListEntries(string kind) =>
        StateView.ToList(Schema.ConfigEntries.Prefix(_store, Keys.Create(kind)));

    /// <summary>The entries of the terminating gateways that list the name.</summary>
    private IEnumerable<ConfigEntry> GatewaysListing(string service) =>
        ListEntries(ConfigEntryKinds.TerminatingGateway)
            .Where(gateway => StateView.GetListedNames(gateway).Contains(service));

    /// <summary>The instances that have the gateway's name. As in Consul, they may be of any kind.</summary>
    private List<(string Node, NodeService Service)> ListGatewayInstances(ConfigEntry gateway) =>
        [
            .. from instance in StateView.ToList(Schema.Instances.Prefix(_store, Keys.Create("", gateway.Name)))
            select (instance.Node!.Name, instance.Service!), // Not null: joined from the tables.
        ];

    /// <summary>
    /// Handles a change to a terminating gateway's list of services. Listed services get virtual IPs, which become
    /// tagged addresses of the gateway's instances. A removed service keeps its IP while it has a proxy or a native
    /// instance, or while this gateway has an instance.
    /// </summary>
    private void TerminatingGatewayWritten(ConfigEntry? before, ConfigEntry gateway)
    {
        if (!IsFeatureEnabled(FeatureFlags.GatewayVirtualIPs))
        {
            return;
        }

        var listed = NamesListedBy(gateway);
        listed.ForEach(name => EnsureVirtualIP(ServiceKey.Local(name)));
        var instances = ListGatewayInstances(gateway);
        foreach (var (node, service) in instances)
        {
            // Consul was observed to make nil tags and metadata empty here.
            EnsureService(
                node,
                WithGatewayAddresses(WithoutGatewayAddresses(service), listed) with
                {
                    Tags = service.Tags ?? [],
                    Meta = service.Meta ?? WireMap<string>.Empty,
                }
            );
        }

        var isServed = instances.Exists(static it => it.Service.Kind == ServiceKinds.TerminatingGateway);
        foreach (var name in NamesListedBy(before).Except(listed, StringComparer.Ordinal))
        {
            if (!isServed && !IsInMesh(ServiceKey.Local(name)))
            {
                ReleaseVirtualIP(ServiceKey.Local(name));
            }
        }
    }

    /// <summary>
    /// Whether the wildcard of a terminating gateway links the instance's service. The link still counts when its last
    /// instance is deleted.
    /// </summary>
    private bool IsUnderWildcardGateway(NodeService service) => IsPlain(service) && GatewaysListing(Wildcard).Any();

    /// <summary>Whether the instance makes the wildcard of a terminating gateway cover its service.</summary>
    private static bool IsPlain(NodeService service) =>
        service is { Kind: ServiceKinds.Typical, PeerName: "", Connect.Native: false, Service: not ConsulService };

    /// <summary>
    /// Called when the name of a typical service appears or disappears, which changes the services of wildcard
    /// gateways.
    /// </summary>
    private void WildcardGatewaysChanged()
    {
        if (ListEntries(ConfigEntryKinds.IngressGateway).Exists(HasWildcardListener) || GatewaysListing(Wildcard).Any())
        {
            IndexTable.Set(_store, IndexTable.GatewayServices, Index);
        }
    }

    private static bool HasWildcardListener(ConfigEntry gateway) =>
        (gateway.As<IngressGateway>().Listeners ?? [])
            .SelectMany(static listener => listener.Services ?? [])
            .Any(static service => service.Name == Wildcard);
}
