using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// An intention in the body of an HTTP request. The servers set its timestamps, so Consul does not parse those of the
/// client. For example, consuldotnet sends <c>0001-01-01T00:00:00</c>, which has no time zone.
/// </summary>
[JsonRecord(
    GoType = "structs.Intention",
    DecodesItself = true,
    Ignores = ["CreatedAt", "UpdatedAt", "DefaultAddr", "DefaultPort"]
)]
public sealed partial record IntentionBody
{
    [JsonField(Inline = true, Except = [nameof(Intention.CreatedAt), nameof(Intention.UpdatedAt)])]
    public Intention Intention { get; init; } = Intention.Empty;
}
