namespace Praetor.Registrator.Services;

/// <summary>One request to the agent.</summary>
/// <param name="Id">The ID of the service.</param>
/// <param name="Container">The short ID of its container for the log; <c>-</c> if that is not known.</param>
internal abstract record ServiceChange(string Id, string Container)
{
    /// <summary>Adds or replaces the service; the definition is JSON.</summary>
    public sealed record Register(string Id, string Container, string Definition) : ServiceChange(Id, Container);

    public sealed record Deregister(string Id, string Container) : ServiceChange(Id, Container);

    /// <summary>Passes the engine's health status on to the service's check.</summary>
    public sealed record Report(string Id, string Container, CheckResult Result) : ServiceChange(Id, Container);

    /// <summary>The ID that the agent gives to the only check of a service.</summary>
    public static string FormatCheckId(string service) => $"service:{service}";
}
