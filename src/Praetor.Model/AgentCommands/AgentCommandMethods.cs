using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.AgentCommands;

/// <summary>The methods by which an <see cref="AgentCommand"/> reaches its agent. All are Praetor's own.</summary>
public static class AgentCommandMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Returns when the agent has carried the order out.</summary>
    public static readonly RpcMethod<AgentCommandRequest, EmptyReply> Submit = Family.Add<
        AgentCommandRequest,
        EmptyReply
    >("Praetor.SubmitOrder");

    /// <summary>Reports the result of an agent's previous order, and takes its next one.</summary>
    public static readonly RpcMethod<NextAgentCommandRequest, NextAgentCommandReply> Next = Family.Add<
        NextAgentCommandRequest,
        NextAgentCommandReply
    >("Praetor.NextOrder");
}

[WireRecord]
public sealed partial record AgentCommandRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public AgentCommand Order { get; init; } = AgentCommand.Empty;
}

[WireRecord]
public sealed partial record NextAgentCommandRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public string Node { get; init; } = "";

    /// <summary>The ID of the order that the agent has just finished; empty for none.</summary>
    public string FinishedID { get; init; } = "";

    /// <summary>Why the agent refused that order; empty if it was carried out.</summary>
    public string Error { get; init; } = "";
}

[WireRecord]
public sealed partial record NextAgentCommandReply
{
    /// <summary>Null if none is waiting.</summary>
    public AgentCommand? Order { get; init; }
}
