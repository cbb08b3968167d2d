using Praetor.Foundation.Wire;

namespace Praetor.Model.Services;

/// <summary>A standalone check, as clients of the agent and configuration files define it.</summary>
[JsonRecord(DecodesItself = true)]
public sealed partial record CheckDefinition
{
    /// <summary>The ID of the check, which must be unique on the node. The default is the check's name.</summary>
    [JsonField(GoType = "types.CheckID")]
    public string ID { get; init; } = "";

    /// <inheritdoc cref="Catalog.HealthCheck.ServiceID"/>
    [JsonField(Aliases = ["service_id"])]
    public string ServiceID { get; init; } = "";

    /// <inheritdoc cref="ServiceDefinition.Token"/>
    public string Token { get; init; } = "";

    /// <summary>The check's name and settings. The ID is a separate property.</summary>
    [JsonField(
        Inline = true,
        Except = [nameof(CheckType.CheckID), nameof(CheckType.ProxyHttp), nameof(CheckType.ProxyGrpc)]
    )]
    public CheckType Type { get; init; } = CheckType.Empty;
}
