using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Services;

/// <summary>Paths that are reachable without the mesh, as the proxy's own agent shows them.</summary>
[JsonRecord(GoType = "api.ExposeConfig")]
public sealed partial record AgentExposeConfig
{
    /// <inheritdoc cref="ExposeConfig.Checks"/>
    [JsonField(OmitEmpty = true)]
    public bool Checks { get; init; }

    /// <inheritdoc cref="ExposeConfig.Paths"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AgentExposePath>? Paths { get; init; }

    public static AgentExposeConfig From(ExposeConfig expose) =>
        new()
        {
            Checks = expose.Checks,
            Paths = expose.Paths is { } paths ? [.. paths.Select(AgentExposePath.From)] : null,
        };
}
