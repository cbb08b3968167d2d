using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>
/// Removes an instance, a check or a whole node from the catalog (<c>Catalog.Deregister</c>, log entry 1).
/// </summary>
[WireRecord]
[JsonRecord(DecodesItself = true, Ignores = ["Address"])]
public sealed partial record DeregisterRequest : WriteRequest, IServerRequest
{
    /// <inheritdoc cref="RegisterRequest.Datacenter"/>
    public string Datacenter { get; init; } = "";

    /// <inheritdoc cref="RegisterRequest.Node"/>
    public string Node { get; init; } = "";

    /// <summary>The ID of the service instance to remove. This field takes precedence over <c>CheckID</c>.</summary>
    public string ServiceID { get; init; } = "";

    /// <summary>
    /// The ID of the check to remove. Without <c>ServiceID</c> and <c>CheckID</c>, the whole node is removed.
    /// </summary>
    [JsonField(GoType = "types.CheckID")]
    public string CheckID { get; init; } = "";

    /// <inheritdoc cref="RegisterRequest.PeerName"/>
    public string PeerName { get; init; } = "";
}
