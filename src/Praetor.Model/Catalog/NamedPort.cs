using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>One of the ports of a service instance that has several.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ServicePort")]
public sealed partial record NamedPort
{
    /// <summary>The name of the port, for example <c>http</c>. The name must be unique within the instance.</summary>
    public string Name { get; init; } = "";

    /// <summary>The port number, from 1 to 65535.</summary>
    public int Port { get; init; }

    /// <summary>
    /// Whether this port is the instance's <c>Port</c>, which DNS and the service mesh use. Exactly one port must be
    /// the default.
    /// </summary>
    public bool Default { get; init; }
}
