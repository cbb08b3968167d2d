using Praetor.Foundation.Wire;

namespace Praetor.Model.Services;

/// <summary>
/// What a TTL check last reported, kept on disk in Consul's form: <c>checks/state/SHA-256 of the ID</c>.
/// </summary>
[JsonRecord(GoType = "agent.persistedCheckState", IgnoresUnknown = true)]
public sealed partial record PersistedCheckState
{
    public string CheckID { get; init; } = "";

    /// <summary>The output of the check's last update.</summary>
    public string Output { get; init; } = "";

    /// <summary>The last reported status. See <see cref="Catalog.HealthStatus"/>.</summary>
    public string Status { get; init; } = "";

    /// <summary>When the status expires, in seconds since 1970.</summary>
    public long Expires { get; init; }
}
