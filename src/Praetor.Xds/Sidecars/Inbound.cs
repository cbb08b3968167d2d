using System.Globalization;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Renders a sidecar's inbound resources: the public listener, the listeners of exposed paths, and their clusters.
/// </summary>
internal sealed record Inbound(ProxyRegistration Proxy, ListenerStyle Style) : DerivedResources
{
    public const string LocalCluster = "local_app";

    public override string Subject => $"the inbound side of {GoQuote.Quote(Proxy.Service.ID)}";

    /// <summary>The intentions have their own size limit.</summary>
    public override long BytesMax => ProxyBytesMax / 2;

    private ConnectProxyConfig Config => Proxy.Service.Proxy;

    protected override ResourceSet? Render(RenderContext context)
    {
        var settings = new FreeSettings(Config.Config, context);
        var protocol = NameCase.Lower(settings.Text("protocol"));
        var host = InboundHost.Choose(settings, Proxy.Service.Address, context.AgentSettings);
        var resources = new ResourceSet(context.Budget) { TrafficKey = TrafficKey.Inbound };
        try
        {
            var inputs = PublicListener.ReadInputs(context, Proxy, settings);
            if (!new PublicListener(context, inputs, Proxy.Identity).TryAddTo(resources))
            {
                return null;
            }
        }
        catch (RenderException fault)
        {
            // The generated listener is no substitute for a custom one, which may authorize requests.
            context.LeaveOut("the public listener is closed", fault);
        }

        resources.Add(BuildLocalCluster(context, settings, protocol));
        resources.TrafficKey = null;
        var firstProtocols = new Dictionary<int, string>();
        foreach (var path in (Config.Expose.Paths ?? []).Concat(Config.Expose.Checks ? Proxy.CheckPaths : []))
        {
            try
            {
                AddExposed(context, resources, settings, (host, firstProtocols), path);
            }
            catch (RenderException fault)
            {
                context.LeaveOut($"the exposed path {GoQuote.Quote(path.Path)} is left out", fault);
            }
        }

        return resources;
    }

    private Cluster BuildLocalCluster(RenderContext context, FreeSettings settings, string protocol)
    {
        if (
            settings.Text("envoy_local_cluster_json") is { Length: > 0 } json
            && context.Attempt("envoy_local_cluster_json is ignored", () => EnvoyJson.Parse<Cluster>(json))
                is { } custom
        )
        {
            return custom;
        }

        var speaksAsCaller = settings.Flag("local_use_downstream_protocol");
        var cluster = ApplicationCluster(LocalCluster, settings, Config.LocalServicePort);
        return speaksAsCaller ? cluster.SpeakingAsCaller() : cluster.Speaking(protocol);
    }

    private Cluster ApplicationCluster(string name, FreeSettings settings, int port)
    {
        var cluster = Clusters.Static(
            name,
            Config.LocalServiceSocketPath.Length > 0
                ? Basics.CreatePipe(Config.LocalServiceSocketPath)
                : Basics.CreateAddress(
                    Config.LocalServiceAddress.Length > 0 ? Config.LocalServiceAddress : "127.0.0.1",
                    port
                )
        );
        cluster.ConnectTimeout = Clusters.ToTimeout(settings.Milliseconds("local_connect_timeout_ms") ?? default);
        if (settings.Number("max_inbound_connections") is > 0 and var count)
        {
            cluster.CircuitBreakers = new()
            {
                Thresholds = { new CircuitBreakers.Types.Thresholds { MaxConnections = (uint)count } },
            };
        }

        return cluster;
    }

    /// <summary>
    /// Adds a listener for exactly one path, without TLS or intentions. A health check's listener accepts connections
    /// only from the agent.
    /// </summary>
    private void AddExposed(
        RenderContext context,
        ResourceSet resources,
        FreeSettings settings,
        (InboundHost Host, Dictionary<int, string> FirstProtocols) exposed,
        ExposePath path
    )
    {
        var (host, firstProtocols) = exposed;
        if (Proxy.WithheldPaths.Contains(path))
        {
            throw new RenderException(
                "a config entry may not use a port that could belong to the agent or to another service's proxy. Put the path into the proxy's registration"
            );
        }

        var protocol = path.Protocol.Equals("http2", StringComparison.OrdinalIgnoreCase) ? "http2" : "http";
        var cluster = LocalCluster;
        if (path.LocalPathPort != Config.LocalServicePort)
        {
            // A cluster has one protocol, so the second protocol of a port needs a cluster of its own.
            firstProtocols.TryAdd(path.LocalPathPort, protocol);
            var suffix = firstProtocols[path.LocalPathPort] == protocol ? "" : $"_{protocol}";
            cluster = string.Create(CultureInfo.InvariantCulture, $"exposed_cluster_{path.LocalPathPort}{suffix}");
            resources.Add(ApplicationCluster(cluster, settings, path.LocalPathPort).Speaking(protocol));
        }

        var letters = string.Concat(path.Path.Where(char.IsAsciiLetterOrDigit));
        var name = string.Create(CultureInfo.InvariantCulture, $"exposed_path_filter_{letters}_{path.ListenerPort}");
        var route = new Route
        {
            Match = new RouteMatch { Path = path.Path },
            Route_ = new RouteAction { Cluster = cluster },
        };
        var manager = (Style with { TracingJson = "" }).Http(context, name, protocol, []);
        var sources = context.AgentSettings.CheckSources.Select(static it => new CidrRange
        {
            AddressPrefix = it.Address.ToString(),
            PrefixLen = (uint)it.Bits,
        });
        var listener = Style.NewListener(
            context,
            $"exposed_path_{letters}",
            host.CreateAddress(path.ListenerPort),
            TrafficDirection.Inbound
        );
        listener.FilterChains.Add(
            new FilterChain
            {
                FilterChainMatch = path.ParsedFromCheck
                    ? new FilterChainMatch { SourcePrefixRanges = { sources } }
                    : null,
                Filters = { ListenerStyle.WithRoutes(manager, ChainRoutes.ForAllHosts(name, name, [route])) },
            }
        );
        resources.Add(listener, routes: []);
    }
}
