using Praetor.Model.Rpc;

namespace Praetor.Model.ChangeStreams;

/// <summary>The methods behind the change stream. Consul lacks them.</summary>
public static class ChangeStreamMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Returns the next part of a stream. A server keeps nothing for a stream between two calls.</summary>
    public static readonly RpcMethod<ChangeStreamRequest, ChangeStreamReply> Read = Family.Add<
        ChangeStreamRequest,
        ChangeStreamReply
    >("Praetor.ReadChanges", MethodTraits.Read);

    /// <summary>
    /// Makes all servers keep a history, unless they already do. The reply has only the leader's index and epoch.
    /// </summary>
    public static readonly RpcMethod<DCSpecificRequest, ChangeStreamReply> StartHistory = Family.Add<
        DCSpecificRequest,
        ChangeStreamReply
    >("Praetor.StartChangeHistory", MethodTraits.Read);
}
