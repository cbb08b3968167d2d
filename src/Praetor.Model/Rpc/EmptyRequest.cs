using Praetor.Foundation.Wire;

namespace Praetor.Model.Rpc;

/// <summary>A request without fields.</summary>
[WireRecord]
public sealed partial record EmptyRequest : IServerRequest
{
    /// <inheritdoc/>
    string IServerRequest.Token => "";
}
