using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Sessions;

/// <summary>Holds locks on keys for as long as its node and checks are healthy.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true, IgnoresUnknown = true, GoType = "struct { LockDelay interface {}; *structs.Alias }")]
public sealed partial record Session : IRaftIndexed
{
    /// <summary>A UUID that the leader chooses when it creates the session.</summary>
    public string ID { get; init; } = "";

    /// <summary>Your own name for the session.</summary>
    public string Name { get; init; } = "";

    /// <summary>The node that the session belongs to. The default is the agent's node.</summary>
    public string Node { get; init; } = "";

    /// <summary>
    /// How long the session's locks cannot be acquired after the session is invalidated, up to <c>60s</c>. In a
    /// request, a number below 1000 means seconds. The default is <c>15s</c>.
    /// </summary>
    [JsonField(Duration = DurationForm.LockDelay)]
    public GoDuration LockDelay { get; init; }

    /// <summary>
    /// What happens to the locked keys when the session is invalidated, which is <c>release</c> or <c>delete</c>. The
    /// default is <c>release</c>.
    /// </summary>
    public string Behavior { get; init; } = "";

    /// <summary>
    /// The time to live, from <c>10s</c> to <c>24h</c>. A session that is not renewed expires after twice this time.
    /// Without a TTL, the session does not expire.
    /// </summary>
    [FieldName("TTL")]
    public string Ttl { get; init; } = "";

    /// <summary>
    /// The IDs of node checks that invalidate the session when they become critical. The default is
    /// <c>["serfHealth"]</c>.
    /// </summary>
    public IReadOnlyList<string>? NodeChecks { get; init; }

    /// <summary>The service checks that invalidate the session when they become critical.</summary>
    public IReadOnlyList<ServiceCheck>? ServiceChecks { get; init; }

    /// <summary>The old name of <c>NodeChecks</c>. An empty list also clears <c>NodeChecks</c>.</summary>
    [JsonField(OmitEmpty = true, GoType = "[]types.CheckID")]
    public IReadOnlyList<string>? Checks { get; init; }

    /// <summary>
    /// The teams that own the session, if only a <c>team</c> rule permitted its creation. The servers set this field.
    /// Consul lacks it.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Teams { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
