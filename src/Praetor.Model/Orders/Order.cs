using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Orders;

/// <summary>
/// A change of registrations that the leader passes to the agent that owns them. It has no field for the definition of a check or a proxy, so
/// that no sender can make an agent run a program or send a request.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record Order
{
    // Of all texts together; far more than a form is filled with.
    private const int LengthMax = 8192;

    /// <summary>Given by the leader, and known only to it and to the agent that takes the order.</summary>
    public string ID { get; init; } = "";

    /// <summary>One of <see cref="OrderActions"/>.</summary>
    public string Action { get; init; } = "";

    public string Node { get; init; } = "";

    /// <summary>Empty for an order about the node.</summary>
    public string ServiceID { get; init; } = "";

    /// <summary>The name for which the caller's rights are checked. The agent refuses the order if its instance has another.</summary>
    public string ServiceName { get; init; } = "";

    /// <summary>Why maintenance is started.</summary>
    public string Reason { get; init; } = "";

    public Weights? Weights { get; init; }

    public string Address { get; init; } = "";

    public int Port { get; init; }

    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>Whether the agent checks that a new instance accepts TCP connections.</summary>
    public bool CheckPort { get; init; }

    /// <summary>The secret with which the agent keeps a new instance in the catalog; empty for the agent's default token.</summary>
    public string ServiceToken { get; init; } = "";

    /// <summary>Why no agent could carry it out; null if it is well formed.</summary>
    public string? Fault()
    {
        var isComplete = Action switch
        {
            OrderActions.Register or OrderActions.Deregister => ServiceID.Length > 0,
            OrderActions.SetWeights => ServiceID.Length > 0 && Weights is not null,
            OrderActions.StartMaintenance or OrderActions.EndMaintenance or OrderActions.ForceLeave => true,
            _ => false,
        };
        string[] texts = [Node, ServiceID, ServiceName, Reason, Address, ServiceToken];
        return !isComplete ? "The order has an unknown action, or lacks a field that its action needs"
            : (ServiceID.Length == 0) != (ServiceName.Length == 0)
                ? "An order about an instance needs both ServiceID and ServiceName"
            : Port is < 0 or > ushort.MaxValue ? "The order has an invalid port"
            : texts.Concat(Tags ?? []).Sum(static it => it.Length + 1) > LengthMax
                ? $"The order has more than {LengthMax} characters"
            : null;
    }
}

/// <summary>The values of <see cref="Order.Action"/>.</summary>
public static class OrderActions
{
    public const string Register = "register";
    public const string Deregister = "deregister";
    public const string SetWeights = "set-weights";
    public const string StartMaintenance = "start-maintenance";
    public const string EndMaintenance = "end-maintenance";

    /// <summary>Removes a failed agent from the gossip pool. The leader does this itself.</summary>
    public const string ForceLeave = "force-leave";
}
