using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;

namespace Praetor.Model.Services;

/// <summary>
/// The central configuration of a proxy that an agent keeps on disk, in Consul's form: <c>services/configs/SHA-256 of
/// the ID</c>.
/// </summary>
[JsonRecord(GoType = "agent.persistedServiceConfig", IgnoresUnknown = true)]
public sealed partial record PersistedCentralConfig
{
    public string ServiceID { get; init; } = "";

    public ServiceConfigResponse? Defaults { get; init; }
}
