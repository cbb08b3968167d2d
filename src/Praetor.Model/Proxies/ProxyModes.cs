using Praetor.Foundation.Text;

namespace Praetor.Model.Proxies;

/// <summary>
/// Validates the modes of proxies and mesh gateways in a new write. Each method returns the cause, or null. A stored
/// record may have an unknown mode, which counts as <c>direct</c> or <c>none</c>.
/// </summary>
public static class ProxyModes
{
    public static string? ValidateMode(string mode) =>
        mode is "" or "direct" or "transparent"
            ? null
            : $"the proxy mode {GoQuote.Quote(mode)} is unknown. Write \"direct\" or \"transparent\"";

    public static string? ValidateGateway(MeshGatewayConfig gateway) =>
        gateway.Mode is "" or "none" or "local" or "remote"
            ? null
            : $"the mesh gateway mode {GoQuote.Quote(gateway.Mode)} is unknown. Write \"none\", \"local\" or \"remote\"";

    public static string? Validate(ConnectProxyConfig? proxy) =>
        proxy is null
            ? null
            : ValidateMode(proxy.Mode)
                ?? ValidateGateway(proxy.MeshGateway)
                ?? proxy
                    .Upstreams?.Select(static it => ValidateGateway(it.MeshGateway))
                    .OfType<string>()
                    .FirstOrDefault();
}
