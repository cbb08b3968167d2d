using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Services;

/// <summary>A check that an agent keeps on disk, in Consul's form: <c>checks/SHA-256 of the ID</c>.</summary>
[JsonRecord(GoType = "agent.persistedCheck", IgnoresUnknown = true)]
public sealed partial record PersistedCheck
{
    public HealthCheck? Check { get; init; }

    /// <summary>The check's settings, or null for a maintenance check, which is never run.</summary>
    public CheckType? ChkType { get; init; }

    /// <summary>The token it was registered with.</summary>
    public string Token { get; init; } = "";

    /// <summary><c>remote</c> for one that a client registered, <c>local</c> for one from a file.</summary>
    public string Source { get; init; } = "";
}
