namespace Praetor.Proxy.Resources;

/// <summary>
/// A resource is invalid, or uses a feature that the proxy does not implement. The message gives the cause, and is sent
/// to the agent.
/// </summary>
internal sealed class RejectedResourceException(string message) : Exception(message)
{
    public static RejectedResourceException Unsupported(string what) =>
        new($"{what} is not implemented by the built-in proxy");
}
