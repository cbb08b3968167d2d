using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Services;

/// <summary>What a client reports of its TTL check (<c>/v1/agent/check/update</c>).</summary>
[JsonRecord]
public sealed partial record CheckUpdate
{
    /// <inheritdoc cref="HealthCheck.Status"/>
    public string Status { get; init; } = "";

    /// <summary>A message to store as the check's output.</summary>
    public string Output { get; init; } = "";
}
