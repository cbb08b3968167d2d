using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// An address at which a gateway listens. Ingress and API gateways take their ports from their config entries instead.
/// </summary>
/// <param name="Name"><c>default</c>, the tag, or the key in <c>envoy_gateway_bind_addresses</c>.</param>
/// <param name="Host">An IP address.</param>
/// <param name="Port">The registered port.</param>
internal sealed record BindAddress(string Name, string Host, int Port)
{
    // The second prefix predates Consul 1.8, and Consul still accepts it.
    private static readonly string[] Prefixes = ["envoy_gateway_", "envoy_mesh_gateway_"];

    /// <summary>
    /// Returns the distinct addresses. An address with several names gets the first name in sorted order.
    /// </summary>
    public static List<BindAddress> ReadAll(RenderContext context, NodeService service)
    {
        var settings = new FreeSettings(service.Proxy.Config, context);
        List<BindAddress> all = IsSet("no_default_bind")
            ? []
            :
            [
                .. ListDefaultHosts(context, service)
                    .Select(it => new BindAddress("default", it, service.EffectivePort)),
            ];
        if (IsSet("bind_tagged_addresses") && service.TaggedAddresses is { } tagged)
        {
            // Skip the virtual IPs of a terminating gateway's services, because no host can bind them.
            all.AddRange(
                tagged
                    .Where(static it => !it.Key.StartsWith("consul-virtual", StringComparison.Ordinal))
                    .Select(static it => new BindAddress(it.Key, it.Value.Address, it.Value.Port))
            );
        }

        all.AddRange(
            from prefix in Prefixes
            let listed = settings.Map($"{prefix}bind_addresses")
            from name in listed.Keys
            let address = listed.Map(name)
            select new BindAddress(name, address.Text("address"), address.Number("port") ?? 0)
        );
        return
        [
            .. all.Where(IsUsable)
                .OrderBy(static it => it.Name, StringComparer.Ordinal)
                .DistinctBy(static it => (it.Host, it.Port)),
        ];

        bool IsSet(string key) => Array.Exists(Prefixes, prefix => settings.Flag(prefix + key));

        bool IsUsable(BindAddress address)
        {
            var isUsable = Basics.ParseIP(address.Host) is not null && address.Port is >= 0 and <= ushort.MaxValue;
            if (!isUsable)
            {
                context.Note(
                    $"the bind address {GoQuote.Quote(address.Name)} is left out: it is not an IP address and port"
                );
            }

            return isUsable;
        }
    }

    /// <summary>Envoy accepts only IPv4 on <c>0.0.0.0</c>, and only IPv6 on <c>::</c>.</summary>
    private static string[] ListDefaultHosts(RenderContext context, NodeService service)
    {
        if (service.Address.Length > 0)
        {
            return [service.Address];
        }

        return context.AgentSettings.IsIPv6Node ? ["0.0.0.0", "::"] : ["0.0.0.0"];
    }
}
