using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.ConfigEntries;

/// <summary>The discovery chain of a service without router, splitter and resolver: one step to one target.</summary>
internal sealed class DefaultChain(DiscoveryChainRequest request, ServiceDefaults service, ProxyDefaults proxies)
{
    // The only namespace and partition of the community edition.
    private const string Default = "default";

    private static readonly GoDuration ConnectTimeoutDefault = GoDuration.FromSeconds(5);
    private static readonly string[] RoutingKinds =
    [
        ConfigEntryKinds.ServiceRouter,
        ConfigEntryKinds.ServiceSplitter,
        ConfigEntryKinds.ServiceResolver,
    ];

    private string ConfiguredProtocol => NameCase.Lower(FirstOf(service.Protocol, proxies.Normalize().Protocol, "tcp"));

    private string Protocol => FirstOf(request.OverrideProtocol, ConfiguredProtocol);

    private string ConfiguredGatewayMode => FirstOf(service.MeshGateway.Mode, proxies.MeshGateway.Mode);

    private string GatewayMode => FirstOf(request.OverrideMeshGateway.Mode, ConfiguredGatewayMode);

    private GoDuration ConnectTimeout =>
        request.OverrideConnectTimeout > GoDuration.Zero ? request.OverrideConnectTimeout : ConnectTimeoutDefault;

    /// <summary>The reply has no chain if the service has a router, splitter or resolver.</summary>
    public static DiscoveryChainReply Read(StateView view, WatchSet? watch, DiscoveryChainRequest request)
    {
        var (index, service) = view.ConfigEntry(watch, ConfigEntryKinds.ServiceDefaults, request.Name);
        if (RoutingKinds.Any(kind => view.ConfigEntry(watch, kind, request.Name).Value is not null))
        {
            return new DiscoveryChainReply { Index = index };
        }

        var proxies = view.ConfigEntry(watch, ConfigEntryKinds.ProxyDefaults, ProxyDefaults.Global).Value;
        var chain = new DefaultChain(
            request,
            service?.As<ServiceDefaults>() ?? new(),
            proxies?.As<ProxyDefaults>() ?? new()
        ).Compile(view.ClusterId ?? Guid.Empty.ToString());
        if (view.VirtualIPs(watch, request.Name) is { } addresses)
        {
            index = Math.Max(index, addresses.ModifyIndex);
            chain = chain with
            {
                AutoVirtualIPs = [view.VirtualIPOf(request.Name)],
                ManualVirtualIPs = addresses.ManualIPs ?? [],
            };
        }

        return new DiscoveryChainReply { Index = index, Chain = chain };
    }

    private DiscoveryChain Compile(string clusterId)
    {
        var target = Target(clusterId);
        var node = new ChainNode
        {
            Type = "resolver",
            Name = target.ID,
            Resolver = new ChainResolver
            {
                ConnectTimeout = ConnectTimeout,
                Default = true,
                Target = target.ID,
            },
        };
        var start = $"{node.Type}:{node.Name}";
        return new DiscoveryChain
        {
            ServiceName = request.Name,
            Namespace = Default,
            Partition = Default,
            Datacenter = request.EvaluateInDatacenter,
            CustomizationHash = CustomizationHash(),
            Default = true,
            Protocol = Protocol,
            ServiceMeta = service.Meta,
            EnvoyExtensions = [.. proxies.EnvoyExtensions ?? [], .. service.EnvoyExtensions ?? []],
            StartNode = start,
            Nodes = new SortedList<string, ChainNode>(StringComparer.Ordinal) { [start] = node },
            Targets = new SortedList<string, ChainTarget>(StringComparer.Ordinal) { [target.ID] = target },
        };
    }

    private ChainTarget Target(string clusterId)
    {
        var name = $"{request.Name}.{Default}.{request.EvaluateInDatacenter}.internal.{clusterId}.consul";
        return new ChainTarget
        {
            ConnectTimeout = ConnectTimeout,
            ID = $"{request.Name}.{Default}.{Default}.{request.EvaluateInDatacenter}",
            Service = request.Name,
            Namespace = Default,
            Partition = Default,
            Datacenter = request.EvaluateInDatacenter,
            MeshGateway = new MeshGatewayConfig { Mode = GatewayMode },
            TransparentProxy = new TransparentProxyConfig
            {
                DialedDirectly = service.TransparentProxy.DialedDirectly || proxies.TransparentProxy.DialedDirectly,
            },
            External = service.ExternalSni.Length > 0,
            Sni = FirstOf(service.ExternalSni, name),
            Name = name,
        };
    }

    private string CustomizationHash()
    {
        if (
            Protocol == ConfiguredProtocol
            && GatewayMode == ConfiguredGatewayMode
            && ConnectTimeout == ConnectTimeoutDefault
        )
        {
            return "";
        }

        var overrides = $"{request.OverrideProtocol} {request.OverrideMeshGateway.Mode} {ConnectTimeout}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(overrides)), 0, 4);
    }

    private static string FirstOf(params string[] choices) => Array.Find(choices, static it => it.Length > 0) ?? "";
}
