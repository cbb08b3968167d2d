using Praetor.Model.Rpc;

namespace Praetor.Model.Subscriptions;

/// <summary>The methods behind the change stream. Consul lacks them.</summary>
public static class ChangeMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Returns the next part of a stream. A server keeps nothing for a stream between two calls.</summary>
    public static readonly RpcMethod<ChangeRequest, ChangeReply> Read = Family.Add<ChangeRequest, ChangeReply>(
        "Praetor.ReadChanges",
        MethodTraits.Read
    );

    /// <summary>
    /// Makes all servers keep a history, unless they already do. The reply has only the leader's index and epoch.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, ChangeReply> StartHistory = Family.Add<
        DCSpecificRequest,
        ChangeReply
    >("Praetor.StartChangeHistory", MethodTraits.Read);
}
