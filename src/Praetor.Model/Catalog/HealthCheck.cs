using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A check and its latest result.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record HealthCheck : IRaftIndexed
{
    /// <summary>The name of the node that the check belongs to.</summary>
    public string Node { get; init; } = "";

    /// <summary>The ID of the check, which is unique on its node.</summary>
    [JsonField(GoType = "types.CheckID")]
    public string CheckID { get; init; } = "";

    /// <summary>The display name of the check.</summary>
    public string Name { get; init; } = "";

    /// <summary>The state of the check, which is <c>passing</c>, <c>warning</c> or <c>critical</c>.</summary>
    public string Status { get; init; } = "";

    /// <summary>Your own description of the check.</summary>
    public string Notes { get; init; } = "";

    /// <summary>The output of the check's last run.</summary>
    public string Output { get; init; } = "";

    /// <summary>
    /// The ID of the service instance that the check belongs to. The ID is empty for a check of the whole node.
    /// </summary>
    public string ServiceID { get; init; } = "";

    /// <summary>The name of the service that the check belongs to.</summary>
    public string ServiceName { get; init; } = "";

    /// <summary>The tags of the instance that the check belongs to.</summary>
    public IReadOnlyList<string>? ServiceTags { get; init; }

    /// <summary>
    /// The type of the check, for example <c>http</c>, <c>tcp</c> or <c>ttl</c>. The type can be empty if no agent runs
    /// the check.
    /// </summary>
    public string Type { get; init; } = "";

    /// <summary>The time between two runs of the check, for example <c>10s</c>.</summary>
    public string Interval { get; init; } = "";

    /// <summary>The timeout of one run of the check, for example <c>5s</c>.</summary>
    public string Timeout { get; init; } = "";

    /// <summary>The port at which the proxy exposes the checked path.</summary>
    public int ExposedPort { get; init; }

    /// <inheritdoc cref="Node.PeerName"/>
    [JsonField(OmitEmpty = true)]
    public string PeerName { get; init; } = "";

    /// <summary>
    /// How to run a check that was registered through the catalog. If external checks are on, the leader runs the HTTP
    /// and TCP definitions of external nodes.
    /// </summary>
    [FilterField(Ignore = true)]
    public HealthCheckDefinition Definition { get; init; } = HealthCheckDefinition.Empty;

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
