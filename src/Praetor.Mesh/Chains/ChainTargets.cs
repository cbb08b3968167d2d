using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Chains;

/// <summary>Collects the targets of one chain, each with the settings by which a proxy connects to it.</summary>
internal sealed class ChainTargets(Compilation compilation, string trustDomain)
{
    private static readonly GoDuration ConnectTimeoutDefault = GoDuration.FromSeconds(5);

    /// <summary>The targets so far, by ID.</summary>
    public SortedDictionary<string, ChainTarget> All { get; } = new(StringComparer.Ordinal);

    /// <summary>Those overrides of the request that have changed a target.</summary>
    public ChainOverrides Applied { get; private set; } = ChainOverrides.Empty;

    /// <summary>Adds a fully resolved target, unless the chain already has it.</summary>
    public ChainTarget Add(TargetName name, ServiceResolver resolver) =>
        Add(name, resolver, compilation.Entries.FindDefaults(name.Service) ?? ServiceDefaults.Empty);

    /// <summary>Adds a target with the given <c>service-defaults</c> instead of the stored ones.</summary>
    public ChainTarget Add(TargetName name, ServiceResolver resolver, ServiceDefaults service)
    {
        var id = compilation.AssignId(name);
        if (!All.TryGetValue(id, out var target))
        {
            All[id] = target = compilation.Counted(Describe(name, resolver, service));
        }

        return target;
    }

    private ChainTarget Describe(TargetName name, ServiceResolver resolver, ServiceDefaults service)
    {
        var sni = name.SniIn(trustDomain);
        var target = new ChainTarget
        {
            ConnectTimeout = ChooseConnectTimeout(resolver),
            ID = compilation.AssignId(name),
            Service = name.Service,
            ServiceSubset = name.Subset,
            Namespace = name.Namespace,
            Partition = name.Partition,
            Datacenter = name.Datacenter,
            Peer = name.Peer,
            Subset = resolver.Subsets?.GetValueOrDefault(name.Subset) ?? ServiceSubset.Empty,
            Sni = sni,
            Name = sni,
            PrioritizeByLocality = resolver.PrioritizeByLocality ?? compilation.Entries.Proxies.PrioritizeByLocality,
        };
        if (service.ExternalSni.Length > 0)
        {
            CheckExternal(name.Service, resolver);
            return target with { External = true, Sni = service.ExternalSni };
        }

        var proxies = compilation.Entries.Proxies;
        return target with
        {
            MeshGateway = ChooseGateway(
                service.MeshGateway.Mode.Length > 0 ? service.MeshGateway : proxies.MeshGateway
            ),
            TransparentProxy = new()
            {
                DialedDirectly = service.TransparentProxy.DialedDirectly || proxies.TransparentProxy.DialedDirectly,
            },
        };
    }

    private GoDuration ChooseConnectTimeout(ServiceResolver resolver)
    {
        var configured = resolver.ConnectTimeout > GoDuration.Zero ? resolver.ConnectTimeout : ConnectTimeoutDefault;
        var wanted = compilation.Request.OverrideConnectTimeout;
        if (wanted > GoDuration.Zero && wanted != configured)
        {
            Applied = Applied with { OverrideConnectTimeout = wanted };
            return wanted;
        }

        return configured;
    }

    private void CheckExternal(string service, ServiceResolver resolver)
    {
        var defined = resolver switch
        {
            { Redirect: not null } => "redirects",
            { Subsets.Count: > 0 } => "subsets",
            { Failover.Count: > 0 } => "failover",
            _ => null,
        };
        if (defined is not null)
        {
            compilation.Fail(
                $"service {GoQuote.Quote(service)} has an external SNI set; cannot define {defined} for external services"
            );
        }
    }

    private MeshGatewayConfig ChooseGateway(MeshGatewayConfig configured)
    {
        var wanted = compilation.Request.OverrideMeshGateway;
        if (wanted.Mode.Length > 0 && wanted.Mode != configured.Mode)
        {
            Applied = Applied with { OverrideMeshGateway = wanted };
            return wanted;
        }

        return configured;
    }
}
