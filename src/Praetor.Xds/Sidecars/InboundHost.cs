using Envoy.Config.Core.V3;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>Where a sidecar's public listener and its exposed paths listen.</summary>
/// <param name="Host">An IP address.</param>
/// <param name="IsDualStack">
/// Whether the address <c>::</c> also accepts IPv4. A second listener on <c>0.0.0.0</c> would not do, because the
/// connection limit and <see cref="FallbackListener"/> apply to one listener.
/// </param>
internal sealed record InboundHost(string Host, bool IsDualStack = false)
{
    /// <summary>Chooses the setting <c>bind_address</c>, else the sidecar's address, else all addresses.</summary>
    public static InboundHost Choose(FreeSettings settings, string registered, AgentSettings agent)
    {
        if (settings.Text("bind_address") is { Length: > 0 } bound)
        {
            return new(bound);
        }

        if (registered.Length > 0)
        {
            return new(registered);
        }

        return agent.IsIPv6Node ? new("::", IsDualStack: true) : new("0.0.0.0");
    }

    public Address CreateAddress(int port)
    {
        var address = Basics.CreateAddress(Host, port);
        address.SocketAddress.Ipv4Compat = IsDualStack;
        return address;
    }
}
