using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>The methods for the Raft peers, autopilot and usage: <c>Operator.*</c>.</summary>
public static class OperatorMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Lists the Raft peers.</summary>
    public static readonly RpcMethod<DCSpecificRequest, RaftConfiguration> RaftGetConfiguration = Family.Add<
        DCSpecificRequest,
        RaftConfiguration
    >("Operator.RaftGetConfiguration", MethodTraits.OperatorRead);

    /// <summary>Removes a Raft peer by its ID.</summary>
    public static readonly RpcMethod<RaftPeerRequest, EmptyReply> RaftRemovePeerByID = Family.Add<
        RaftPeerRequest,
        EmptyReply
    >("Operator.RaftRemovePeerByID", MethodTraits.OperatorWrite);

    /// <summary>Removes a Raft peer by its address.</summary>
    public static readonly RpcMethod<RaftPeerRequest, EmptyReply> RaftRemovePeerByAddress = Family.Add<
        RaftPeerRequest,
        EmptyReply
    >("Operator.RaftRemovePeerByAddress", MethodTraits.OperatorWrite);

    /// <summary>Gives the leadership to another server.</summary>
    public static readonly RpcMethod<RaftPeerRequest, EmptyReply> TransferLeader = Family.AddGrpc<
        RaftPeerRequest,
        EmptyReply
    >("Operator.TransferLeader", MethodTraits.OperatorWrite);

    /// <summary>The configuration of autopilot.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AutopilotConfig> AutopilotGetConfiguration = Family.Add<
        DCSpecificRequest,
        AutopilotConfig
    >("Operator.AutopilotGetConfiguration", MethodTraits.OperatorRead);

    /// <summary>Changes the configuration of autopilot. The reply is false if a check-and-set failed.</summary>
    public static readonly RpcMethod<AutopilotSetConfigRequest, bool> AutopilotSetConfiguration = Family.Add<
        AutopilotSetConfigRequest,
        bool
    >("Operator.AutopilotSetConfiguration", MethodTraits.OperatorWrite, WireCodecs.Flag);

    /// <summary>The health of the servers.</summary>
    public static readonly RpcMethod<DCSpecificRequest, ServerHealthReply> ServerHealth = Family.Add<
        DCSpecificRequest,
        ServerHealthReply
    >("Operator.ServerHealth", MethodTraits.OperatorRead);

    /// <summary>Everything that autopilot knows of the servers.</summary>
    public static readonly RpcMethod<DCSpecificRequest, AutopilotState> AutopilotState = Family.Add<
        DCSpecificRequest,
        AutopilotState
    >("Operator.AutopilotState", MethodTraits.OperatorRead);

    /// <summary>How many services and nodes there are.</summary>
    public static readonly RpcMethod<UsageRequest, UsageReply> Usage = Family.Add<UsageRequest, UsageReply>(
        "Operator.Usage",
        MethodTraits.Read
    );
}
