using System.Runtime.CompilerServices;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

/// <summary>
/// Links services to their terminating gateways. The links are computed for each query, and are not stored.
/// </summary>
public sealed partial class StateView
{
    private const string Wildcard = "*";

    // A gateway may list thousands of names, and each query for a service's proxies looks for one of them.
    private static readonly ConditionalWeakTable<ConfigEntry, HashSet<string>> ListedNames = [];

    /// <summary>Whether the entry of a terminating gateway has the name <c>*</c>.</summary>
    public static bool HasWildcard(ConfigEntry gateway) => GetListedNames(gateway).Contains(Wildcard);

    /// <summary>Whether a terminating gateway serves a service, by its name or by the wildcard.</summary>
    public bool IsLinked(ConfigEntry gateway, string service) =>
        service != Wildcard
        && (GetListedNames(gateway).Contains(service) || (HasWildcard(gateway) && IsOutsideMesh(service)));

    /// <summary>
    /// Whether a terminating gateway's wildcard covers a service. The service must have a non-native instance, or be a
    /// destination.
    /// </summary>
    public bool IsOutsideMesh(string service) =>
        !NameCase.Same(service, "consul")
        && (
            HasPlainInstance(service)
            || ConfigEntry(null, ConfigEntryKinds.ServiceDefaults, service).Value?.As<ServiceDefaults>().Destination
                is not null
        );

    /// <summary>
    /// The instances of a terminating gateway, without instances of other kinds that have the same name.
    /// </summary>
    public IEnumerable<CheckServiceNode> ListTerminatingInstances(ConfigEntry gateway) =>
        CheckServiceNodes(null, ServiceKey.Local(gateway.Name))
            .Value.Where(static it => it.Service?.Kind == ServiceKinds.TerminatingGateway);

    /// <summary>The instances of the terminating gateways that serve one of our own services.</summary>
    public Indexed<IReadOnlyList<CheckServiceNode>> TerminatingInstances(WatchSet? watch, string service)
    {
        var (entriesIndex, gateways) = ConfigEntries(watch, ConfigEntryKinds.TerminatingGateway);
        var index = GatewayServicesIndex(null);
        if (gateways.Any(HasWildcard))
        {
            ConfigEntry(watch, ConfigEntryKinds.ServiceDefaults, service);
            index = Math.Max(index, Math.Max(entriesIndex, CheckServiceNodes(watch, ServiceKey.Local(service)).Index));
        }

        var instances = new List<CheckServiceNode>();
        foreach (var gateway in gateways.Where(it => IsLinked(it, service)))
        {
            index = Math.Max(index, CheckServiceNodes(watch, ServiceKey.Local(gateway.Name)).Index);
            instances.AddRange(ListTerminatingInstances(gateway));
        }

        return new(index, instances);
    }

    /// <summary>Stops at the first match, because the apply loop calls this for each change of an instance.</summary>
    private bool HasPlainInstance(string service)
    {
        foreach (var instance in Schema.Instances.Prefix(_view, Keys.Create("", service)))
        {
            if (instance.Service is { Kind: ServiceKinds.Typical, Connect.Native: false })
            {
                return true;
            }
        }

        return false;
    }

    internal static HashSet<string> GetListedNames(ConfigEntry gateway) =>
        ListedNames.GetValue(
            gateway,
            static it =>
                new(
                    (it.As<TerminatingGateway>().Services ?? []).Select(static service => service.Name),
                    NameCase.Comparer
                )
        );
}
