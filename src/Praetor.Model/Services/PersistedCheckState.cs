using Praetor.Foundation.Wire;

namespace Praetor.Model.Services;

/// <summary>
/// The last result of a check, kept on disk in Consul's form: <c>checks/state/SHA-256 of the ID</c>. The agent saves
/// each report of a TTL check, and saves the results of other checks when it stops.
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

    /// <summary>The boot of the host in which the agent saved the result. Empty for the report of a TTL check.</summary>
    [JsonField(OmitEmpty = true)]
    public string BootID { get; init; } = "";
}
