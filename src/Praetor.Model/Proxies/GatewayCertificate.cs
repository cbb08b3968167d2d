using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>The validity of a certificate that an API gateway presents to its clients.</summary>
[WireRecord]
public sealed partial record GatewayCertificate
{
    /// <summary>The name of the <c>inline-certificate</c> or <c>file-system-certificate</c> config entry.</summary>
    public string Name { get; init; } = "";

    public GoTime NotBefore { get; init; } = GoTime.Zero;

    public GoTime NotAfter { get; init; } = GoTime.Zero;
}
