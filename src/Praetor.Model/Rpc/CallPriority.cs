namespace Praetor.Model.Rpc;

/// <summary>Which limits apply to the calls of an RPC method, from the lowest priority to the highest.</summary>
public enum CallPriority
{
    /// <summary>A call waits in the fair queue, and counts toward the rate limits.</summary>
    Normal,

    /// <summary>
    /// The method must keep working under overload. A small call waits for no slot, and has reserved memory and a
    /// reserved connection.
    /// </summary>
    Vital,

    /// <summary>
    /// Agents use the method to find out whether a server works. It is vital, and is also exempt from
    /// <c>limits.request_limits</c>.
    /// </summary>
    Probe,
}
