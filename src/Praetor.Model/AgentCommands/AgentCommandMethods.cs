using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.AgentCommands;

/// <summary>
/// The RPC methods by which an <see cref="AgentCommand"/> reaches its agent. Consul does not have these methods.
/// </summary>
public static class AgentCommandMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Submits a command, and returns when the agent has executed it.</summary>
    public static readonly RpcMethod<AgentCommandRequest, EmptyReply> Submit = Family.Add<
        AgentCommandRequest,
        EmptyReply
    >("Praetor.SubmitAgentCommand", MethodTraits.Write);

    /// <summary>Reports the result of an agent's previous command, and fetches its next command.</summary>
    public static readonly RpcMethod<NextAgentCommandRequest, NextAgentCommandReply> Next = Family.Add<
        NextAgentCommandRequest,
        NextAgentCommandReply
    >("Praetor.NextAgentCommand", MethodTraits.Write);
}

[WireRecord]
public sealed partial record AgentCommandRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public AgentCommand Command { get; init; } = AgentCommand.Empty;
}

[WireRecord]
public sealed partial record NextAgentCommandRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public string Node { get; init; } = "";

    /// <summary>The ID of the command that the agent has just finished, or an empty string.</summary>
    public string FinishedID { get; init; } = "";

    /// <summary>Why the agent rejected that command. It is empty if the command was executed.</summary>
    public string Error { get; init; } = "";
}

[WireRecord]
public sealed partial record NextAgentCommandReply
{
    /// <summary>The next command, or null if none is waiting.</summary>
    public AgentCommand? Command { get; init; }
}
