using Praetor.Foundation.Wire;
using Praetor.Model.Services;

namespace Praetor.Model.Transactions;

/// <summary>An operation on a check, as clients send it.</summary>
[JsonRecord(GoType = "api.CheckTxnOp")]
public sealed partial record ApiCheckTxnOp
{
    /// <inheritdoc cref="ApiNodeTxnOp.Verb"/>
    public string Verb { get; init; } = "";

    /// <summary>The health check to read or change.</summary>
    public AgentHealthCheck Check { get; init; } = AgentHealthCheck.Empty;
}
