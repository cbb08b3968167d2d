using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.Services;

/// <summary>A path that is reachable without the mesh, as the proxy's own agent shows it.</summary>
[JsonRecord(GoType = "api.ExposePath")]
public sealed partial record AgentExposePath
{
    /// <inheritdoc cref="ExposePath.ListenerPort"/>
    [JsonField(OmitEmpty = true)]
    public int ListenerPort { get; init; }

    /// <inheritdoc cref="ExposePath.Path"/>
    [JsonField(OmitEmpty = true)]
    public string Path { get; init; } = "";

    /// <inheritdoc cref="ExposePath.LocalPathPort"/>
    [JsonField(OmitEmpty = true)]
    public int LocalPathPort { get; init; }

    /// <inheritdoc cref="ExposePath.Protocol"/>
    [JsonField(OmitEmpty = true)]
    public string Protocol { get; init; } = "";

    /// <inheritdoc cref="ExposePath.ParsedFromCheck"/>
    public bool ParsedFromCheck { get; init; }

    public static AgentExposePath From(ExposePath path) =>
        new()
        {
            ListenerPort = path.ListenerPort,
            Path = path.Path,
            LocalPathPort = path.LocalPathPort,
            Protocol = path.Protocol,
            ParsedFromCheck = path.ParsedFromCheck,
        };

    internal ExposePath ToPath() =>
        new()
        {
            ListenerPort = ListenerPort,
            Path = Path,
            LocalPathPort = LocalPathPort,
            Protocol = Protocol,
            ParsedFromCheck = ParsedFromCheck,
        };
}
