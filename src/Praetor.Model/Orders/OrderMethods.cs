using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Orders;

/// <summary>The methods by which an <see cref="Order"/> reaches its agent. All are Praetor's own.</summary>
public static class OrderMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Returns when the agent has carried the order out.</summary>
    public static readonly RpcMethod<OrderRequest, EmptyReply> Submit = Family.Add<OrderRequest, EmptyReply>(
        "Praetor.SubmitOrder"
    );

    /// <summary>Reports the result of an agent's previous order, and takes its next one.</summary>
    public static readonly RpcMethod<NextOrderRequest, NextOrderReply> Next = Family.Add<
        NextOrderRequest,
        NextOrderReply
    >("Praetor.NextOrder");
}

[WireRecord]
public sealed partial record OrderRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public Order Order { get; init; } = Order.Empty;
}

[WireRecord]
public sealed partial record NextOrderRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public string Node { get; init; } = "";

    /// <summary>The ID of the order that the agent has just finished; empty for none.</summary>
    public string FinishedID { get; init; } = "";

    /// <summary>Why the agent refused that order; empty if it was carried out.</summary>
    public string Error { get; init; } = "";
}

[WireRecord]
public sealed partial record NextOrderReply
{
    /// <summary>Null if none is waiting.</summary>
    public Order? Order { get; init; }
}
