using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Praetor.Mesh.Entries;
using Praetor.Model.Proxies;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// The listener at which an application reaches one upstream, with its routes. Sidecars with the same settings share
/// it.
/// </summary>
internal sealed record UpstreamListener(UpstreamTarget Upstream, ListenerStyle Style) : DerivedResources
{
    /// <summary>Where the listener binds; empty for 127.0.0.1.</summary>
    public string Host { get; init; } = "";

    public int Port { get; init; }

    /// <summary>Used only if the port is 0.</summary>
    public string SocketPath { get; init; } = "";

    /// <summary>In octal; empty for Envoy's default.</summary>
    public string SocketMode { get; init; } = "";

    /// <summary>The setting <c>balance_outbound_connections</c>.</summary>
    public string Balance { get; init; } = "";

    /// <summary>The setting <c>envoy_listener_json</c>; empty for none.</summary>
    public string Json { get; init; } = "";

    public override string Subject => Upstream.Subject;

    public override long TextLength => Upstream.TextLength + Style.TextLength;

    public override bool IsCommon => true;

    public static UpstreamListener Create(
        RenderContext context,
        Upstream upstream,
        MeshGatewayConfig gateway,
        ListenerStyle style
    )
    {
        var settings = new FreeSettings(upstream.Config, context);
        return new(UpstreamTarget.Create(context, upstream, gateway), style)
        {
            Host = upstream.LocalBindAddress,
            Port = upstream.LocalBindPort,
            SocketPath = upstream.LocalBindSocketPath,
            SocketMode = upstream.LocalBindSocketMode,
            Balance = settings.Text("balance_outbound_connections"),
            Json = settings.Text("envoy_listener_json"),
        };
    }

    /// <summary>
    /// Returns the same listener on <c>::1</c>. Returns null if the registration says where this listener binds, or
    /// gives that port of <c>::1</c> to the application or to another upstream.
    /// </summary>
    public UpstreamListener? CopyToIPv6(ConnectProxyConfig proxy) =>
        this is { Host: "", Port: > 0, Json: "" } && IPv6Upstreams.IsPortFree(proxy, Port)
            ? this with
            {
                Host = "::1",
            }
            : null;

    /// <summary>Adds the names that this listener can have at a proxy, whatever the state of its upstream is.</summary>
    public void AddNamesTo(List<string> names)
    {
        try
        {
            names.Add(ListenerStyle.FormatName(Upstream.Name, CreateAddress()));
            if (Json.Length > 0)
            {
                names.Add(EnvoyJson.Parse<Listener>(Json).Name);
            }
        }
        catch (RenderException)
        {
            // No proxy has a listener with these invalid settings. Render reports them.
        }
    }

    protected override ResourceSet? Render(RenderContext context)
    {
        var resources = new ResourceSet(context.Budget) { TrafficKey = Upstream.TrafficKey };
        if (Json.Length > 0)
        {
            if (Upstream.Chain is null || context.Read(Upstream.Chain)?.Default != false)
            {
                resources.Add(EnvoyJson.Parse<Listener>(Json), routes: []);
                return resources;
            }

            context.Note(
                $"{Subject}: envoy_listener_json is ignored, because the service has a router, splitter or resolver"
            );
        }

        if (context.Read(new UpstreamFilter(Upstream, Style)) is not { } filter)
        {
            return null;
        }

        var listener = Style.NewListener(context, Upstream.Name, CreateAddress(), TrafficDirection.Outbound);
        listener.FilterChains.Add(new FilterChain { Filters = { filter.Filter } });
        listener.ConnectionBalanceConfig = ListenerStyle.BuildBalance(Balance);
        resources.Add(listener, filter.RouteNames);
        resources.Add(filter.Routes);
        return resources;
    }

    private Address CreateAddress() =>
        Port == 0 && SocketPath.Length > 0
            ? Basics.CreatePipe(SocketPath, Mode())
            : Basics.CreateAddress(Host.Length > 0 ? Host : "127.0.0.1", Port);

    /// <summary>An invalid mode is an error, because the default mode might let more users connect.</summary>
    private uint Mode() =>
        SocketMode.Length <= 5 && SocketMode.All(static digit => digit is >= '0' and <= '7')
            ? SocketMode.Aggregate(0u, static (mode, digit) => (mode * 8) + (uint)(digit - '0'))
            : throw new RenderException("LocalBindSocketMode must be octal, such as 0640");
}
