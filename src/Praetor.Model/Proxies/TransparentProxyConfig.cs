using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>How a transparent proxy intercepts outbound traffic.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record TransparentProxyConfig
{
    /// <summary>
    /// The proxy's port to which the application's outbound traffic is redirected. The default is <c>15001</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public int OutboundListenerPort { get; init; }

    /// <summary>
    /// Whether transparent proxies can call an individual instance of the service by the instance's IP address.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool DialedDirectly { get; init; }
}
