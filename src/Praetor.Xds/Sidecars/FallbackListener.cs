using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Http.JwtAuthn.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf.Collections;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Xds.Authorization;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using NetworkRbac = Envoy.Extensions.Filters.Network.Rbac.V3.RBAC;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Puts the current intentions and the current certificate into the last public listener that a proxy has accepted. The node
/// has no value if the result equals the listener that the proxy rejects.
/// </summary>
/// <param name="Proxy">The sidecar.</param>
/// <param name="Source">The listeners that the proxy has accepted and rejected.</param>
internal sealed record FallbackListener(ProxyRegistration Proxy, FallbackSource Source) : Derived<XdsResource>
{
    public override string Subject => $"the last accepted listener of {GoQuote.Quote(Proxy.Service.ID)}";

    /// <summary>The intentions and the extensions have their own size limits.</summary>
    public override long BytesMax => 2 * ProxyBytesMax;

    protected override XdsResource? Render(RenderContext context)
    {
        var peers = TrustedPeers.Read(context, new CallerBundlesQuery(Proxy.Identity));
        if (MeshIdentity.Find(context, Proxy.Identity) is not { } identity)
        {
            return null;
        }

        // If only the intentions and the certificate differ, the likely cause is a JWT provider, such as a missing key file.
        // The accepted providers then stay, and the intentions deny the requests that need any other provider.
        return ((bool[])[Source.KeepsProviders, true])
            .Select(keepsProviders =>
                Source.Accepted.Changed<Listener>(
                    it => Update(context, it, (identity, peers), keepsProviders),
                    context.Budget
                )
            )
            .FirstOrDefault(it => it.Version != Source.Rejected.Version);
    }

    private void Update(
        RenderContext context,
        Listener listener,
        (MeshIdentity Identity, TrustedPeers Peers) trust,
        bool keepsProviders
    )
    {
        foreach (var chain in ListenerStyle.ListChains(listener).ToList())
        {
            if (chain.TransportSocket is null)
            {
                // This chain bypasses the intentions, so it stays only as long as the proxy is permissive.
                if (!PublicListener.IsPermissive(Proxy.Service.Proxy))
                {
                    listener.FilterChains.Remove(chain);
                }

                continue;
            }

            chain.TransportSocket = trust.Identity.Incoming(ReadProtocol(chain), trust.Peers);
            if (
                chain.Filters[0].Name == RbacRules.NetworkFilterName
                && chain.Filters[0].TypedConfig.Unpack<NetworkRbac>().StatPrefix == ConnectionIntentions.StatPrefix
            )
            {
                chain.Filters[0] =
                    context.Require(new ConnectionIntentions(Proxy.Identity, trust.Peers)) ?? chain.Filters[0];
            }
            else if (
                ListenerStyle.ManagerIn(chain) is { } filter
                && context.Require(new RequestIntentions(Proxy.Identity, trust.Peers)) is { } intentions
            )
            {
                var manager = filter.TypedConfig.Unpack<HttpConnectionManager>();
                CallerPatterns.KeepHeader(manager, manager.RouteConfig, trust.Peers);

                foreach (var filters in ListenerStyle.ListFilterLists(manager))
                {
                    Replace(filters, intentions, keepsProviders);
                }

                filter.TypedConfig = Basics.Pack(manager);
            }
        }
    }

    /// <summary>Returns a protocol with the ALPN list of the chain, whose filters still expect the earlier protocol.</summary>
    private static string ReadProtocol(FilterChain chain) =>
        chain.TransportSocket.TypedConfig.Unpack<DownstreamTlsContext>().CommonTlsContext.AlpnProtocols switch
        {
            [] => Protocols.Tcp,
            ["h2", ..] => "http2",
            _ => "http",
        };

    /// <summary>The intentions are the first RBAC filter, and the JWT filter that directly precedes it.</summary>
    private static void Replace(
        RepeatedField<HttpFilter> filters,
        IReadOnlyList<HttpFilter> intentions,
        bool keepsProviders
    )
    {
        var at = filters.TakeWhile(static it => it.Name != RbacRules.HttpFilterName).Count();
        filters.RemoveAt(at);
        HttpFilter? accepted = null;
        if (at > 0 && filters[at - 1].Name == JwtProviders.FilterName)
        {
            accepted = filters[--at];
            filters.RemoveAt(at);
        }

        filters.Insert(at, intentions[^1]);
        if (intentions is [var current, _] && (keepsProviders ? KeepUsable(accepted, current) : current) is { } jwt)
        {
            filters.Insert(at, jwt);
        }
    }

    /// <summary>Returns the accepted JWT filter without the providers that have been revoked since, or null if none is left.</summary>
    private static HttpFilter? KeepUsable(HttpFilter? accepted, HttpFilter current)
    {
        var usable = current.TypedConfig.Unpack<JwtAuthentication>().Providers;
        var kept = (accepted?.TypedConfig.Unpack<JwtAuthentication>().Providers ?? [])
            .Where(it => usable.ContainsKey(it.Key))
            .Select(static it => (it.Key, it.Value))
            .ToList();
        return kept.Count > 0 ? JwtProviders.BuildFilter(kept) : null;
    }
}
