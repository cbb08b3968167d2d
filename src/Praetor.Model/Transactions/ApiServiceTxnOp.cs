using Praetor.Foundation.Wire;
using Praetor.Model.Services;

namespace Praetor.Model.Transactions;

/// <summary>An operation on an instance, as clients send it.</summary>
[JsonRecord(GoType = "api.ServiceTxnOp")]
public sealed partial record ApiServiceTxnOp
{
    /// <inheritdoc cref="ApiNodeTxnOp.Verb"/>
    public string Verb { get; init; } = "";

    /// <summary>The name of the node on which the instance runs.</summary>
    public string Node { get; init; } = "";

    /// <summary>The service instance to read or change.</summary>
    public AgentService Service { get; init; } = AgentService.Empty;
}
