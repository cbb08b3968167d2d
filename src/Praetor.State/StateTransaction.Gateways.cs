using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    private const string Wildcard = "*";
    private const string ConsulService = "consul";

    /// <summary>The services that a terminating gateway leads to, by the configuration entry of its name; a wildcard means all typical ones.</summary>
    private List<string> ServicesBehind(string gateway) =>
        ServicesBehind(Schema.ConfigEntries.Find(_store, Keys.Of(ConfigEntryKinds.TerminatingGateway, gateway)));

    private List<string> ServicesBehind(ConfigEntry? gateway)
    {
        var names = new List<string>();
        foreach (var service in gateway?.Content.Records("Services"u8) ?? [])
        {
            names.AddRange(service.Text("Name"u8) is var name && name == Wildcard ? TypicalServices() : [name]);
        }

        return [.. names.Distinct(NameCase.Comparer)];
    }

    private SortedSet<string> TypicalServices()
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var instance in Schema.Instances.Prefix(_store, Keys.Of("")))
        {
            if (instance.Service is { Kind: ServiceKinds.Typical, Service: not ConsulService and var name })
            {
                names.Add(name);
            }
        }

        return names;
    }

    /// <summary>The services behind a gateway have virtual addresses, which its instances carry.</summary>
    private void TerminatingGatewayChanged(ConfigEntry? before, string gateway)
    {
        foreach (var service in ServicesBehind(gateway))
        {
            EnsureVirtualIP("", service);
        }

        foreach (var instance in StateView.ListOf(Schema.Instances.Prefix(_store, Keys.Of("", gateway))))
        {
            if (instance is { Node: { } node, Service: { Kind: ServiceKinds.TerminatingGateway } service })
            {
                EnsureService(node.Name, service);
            }
        }

        foreach (var service in ServicesBehind(before))
        {
            ReleaseVirtualIP("", service);
        }
    }

    /// <summary>A name of typical services came or went: gateways with a wildcard lead to another set of services.</summary>
    private void WildcardGatewaysChanged()
    {
        foreach (var kind in (string[])[ConfigEntryKinds.IngressGateway, ConfigEntryKinds.TerminatingGateway])
        {
            foreach (var entry in StateView.ListOf(Schema.ConfigEntries.Prefix(_store, Keys.Of(kind))))
            {
                if (HasWildcard(entry))
                {
                    IndexTable.Set(_store, IndexTable.GatewayServices, Index);
                    if (kind == ConfigEntryKinds.TerminatingGateway)
                    {
                        TerminatingGatewayChanged(null, entry.Name);
                    }
                }
            }
        }
    }

    private static bool HasWildcard(ConfigEntry gateway) =>
        gateway
            .Content.Records("Services"u8)
            .Concat(gateway.Content.Records("Listeners"u8).SelectMany(listener => listener.Records("Services"u8)))
            .Any(service => service.Text("Name"u8) == Wildcard);
}
