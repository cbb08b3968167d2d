using Praetor.Foundation.Wire;

namespace Praetor.Model.Sessions;

/// <summary>A service's check that a session depends on.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ServiceCheck
{
    /// <summary>The ID of the health check.</summary>
    public string ID { get; init; } = "";

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    public string Namespace { get; init; } = "";
}
