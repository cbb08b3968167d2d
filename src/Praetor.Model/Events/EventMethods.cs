using Praetor.Model.Rpc;

namespace Praetor.Model.Events;

/// <summary>The methods for user events.</summary>
public static class EventMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Broadcasts a user event to all agents of a datacenter.</summary>
    public static readonly RpcMethod<EventFireRequest, EventFireResponse> Fire = Family.Add<
        EventFireRequest,
        EventFireResponse
    >("Internal.EventFire", MethodTraits.Write);
}
