using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Services;

/// <summary>
/// A check within <see cref="AgentServiceHealth"/> and as clients send it in a transaction: like
/// <see cref="HealthCheck"/>, but with other members.
/// </summary>
[JsonRecord(GoType = "api.HealthCheck", Ignores = ["Namespace", "Partition"])]
public sealed partial record AgentHealthCheck
{
    /// <inheritdoc cref="HealthCheck.Node"/>
    public string Node { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.CheckID"/>
    public string CheckID { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.Name"/>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.Status"/>
    public string Status { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.Notes"/>
    public string Notes { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.Output"/>
    public string Output { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.ServiceID"/>
    public string ServiceID { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.ServiceName"/>
    public string ServiceName { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.ServiceTags"/>
    public IReadOnlyList<string>? ServiceTags { get; init; }

    /// <inheritdoc cref="HealthCheck.Type"/>
    public string Type { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.ExposedPort"/>
    public int ExposedPort { get; init; }

    /// <inheritdoc cref="Node.PeerName"/>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <inheritdoc cref="HealthCheck.Definition"/>
    public AgentHealthCheckDefinition Definition { get; init; } = AgentHealthCheckDefinition.Empty;

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }

    public static AgentHealthCheck From(HealthCheck check) =>
        new()
        {
            Node = check.Node,
            CheckID = check.CheckID,
            Name = check.Name,
            Status = check.Status,
            Notes = check.Notes,
            Output = check.Output,
            ServiceID = check.ServiceID,
            ServiceName = check.ServiceName,
            ServiceTags = check.ServiceTags,
            // Consul shows neither the type nor the definition here.
        };
}
