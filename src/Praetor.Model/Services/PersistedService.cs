using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Services;

/// <summary>A service that an agent keeps on disk, in Consul's form: <c>services/SHA-256 of the ID</c>.</summary>
[JsonRecord(GoType = "agent.persistedService", IgnoresUnknown = true)]
public sealed partial record PersistedService
{
    /// <summary>The token it was registered with.</summary>
    public string Token { get; init; } = "";

    public NodeService? Service { get; init; }

    /// <summary><c>remote</c> for one that a client registered, <c>local</c> for one from a file.</summary>
    public string Source { get; init; } = "";

    /// <summary>Whether it was registered as the sidecar in another service's definition.</summary>
    [JsonField(OmitEmpty = true)]
    public bool LocallyRegisteredAsSidecar { get; init; }
}
