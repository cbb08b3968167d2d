using Praetor.Model.Rpc;

namespace Praetor.Model.Sessions;

/// <summary>The methods for sessions: <c>Session.*</c>.</summary>
public static class SessionMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Creates or destroys a session, and returns its ID.</summary>
    public static readonly RpcMethod<SessionRequest, string> Apply = Family.Add<SessionRequest, string>(
        "Session.Apply",
        MethodTraits.VitalWrite,
        WireCodecs.Text
    );

    public static readonly RpcMethod<SessionSpecificRequest, IndexedSessions> Get = Family.Add<
        SessionSpecificRequest,
        IndexedSessions
    >("Session.Get", MethodTraits.VitalRead);

    public static readonly RpcMethod<SessionSpecificRequest, IndexedSessions> List = Family.Add<
        SessionSpecificRequest,
        IndexedSessions
    >("Session.List", MethodTraits.Read);

    /// <summary>The sessions of a node.</summary>
    public static readonly RpcMethod<NodeSpecificRequest, IndexedSessions> NodeSessions = Family.Add<
        NodeSpecificRequest,
        IndexedSessions
    >("Session.NodeSessions", MethodTraits.Read);

    /// <summary>Restarts a session's TTL.</summary>
    public static readonly RpcMethod<SessionSpecificRequest, IndexedSessions> Renew = Family.Add<
        SessionSpecificRequest,
        IndexedSessions
    >("Session.Renew", MethodTraits.VitalRead);
}
