namespace Praetor.Proxy.Resources;

/// <summary>
/// A resource is invalid, or asks for something that the proxy does not implement. The message names it, and goes to
/// the agent.
/// </summary>
internal sealed class RefusedResourceException(string message) : Exception(message)
{
    public static RefusedResourceException Unsupported(string what) =>
        new($"{what} is not implemented by the built-in proxy");
}
