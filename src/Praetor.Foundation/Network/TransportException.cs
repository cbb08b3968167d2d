namespace Praetor.Foundation.Network;

/// <summary>
/// A stream could not be opened, or has failed. This is an expected failure that concerns only one remote node.
/// </summary>
public sealed class TransportException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether the dial failed because nothing listens on the port or the host does not exist.</summary>
    public bool IsAddressVacant { get; init; }
}
