namespace Praetor.Foundation.Network;

/// <summary>A stream could not be opened, or broke. The environment's doing: the other side is one of many.</summary>
public sealed class TransportException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>
    /// Whether the network answered a dial that nothing listens at the port, or that there is no such host.
    /// </summary>
    public bool IsAddressVacant { get; init; }
}
