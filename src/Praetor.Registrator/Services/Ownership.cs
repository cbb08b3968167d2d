using System.Text.RegularExpressions;
using Praetor.Model.Services;
using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>
/// Decides which of the agent's services this registrator may change. Registrators of several engines can share an
/// agent.
/// </summary>
internal sealed partial class Ownership(Machine machine, KnownContainers containers)
{
    public const string OfEngine = "engine:";

    /// <summary>
    /// Returns the default for <c>-owner</c>. The engine's ID is unsuitable: cloned hosts share Docker's ID, and
    /// Podman's ID changes with each request.
    /// </summary>
    /// <param name="engine">The response to <c>GET /info</c>.</param>
    public static string BuildDefaultOwner(EngineJson engine) =>
        $"{OfEngine}{engine["Name"].Text}:{engine["DockerRootDir"].Text}";

    /// <summary>Returns the IDs of the containers that these services refer to.</summary>
    public static SortedSet<string> ContainersNamedBy(IEnumerable<AgentService> services) =>
        new(
            services.Select(static it => ServiceMark.Find(it)?.Container ?? ContainerOfOldHost(it)).OfType<string>(),
            StringComparer.Ordinal
        );

    /// <summary>
    /// Whether the mark belongs to this registrator. With default owners, a mark that names a container of this engine
    /// also counts, because the host may have been renamed.
    /// </summary>
    public bool Owns(ServiceMark mark) =>
        mark.Owner == machine.Owner
        || (IsOfEngine(mark.Owner) && IsOfEngine(machine.Owner) && containers.Find(mark.Container) is not null);

    /// <summary>
    /// Whether an unmarked service has an ID that gliderlabs/registrator generated while it ran on this host or in a
    /// container of this engine.
    /// </summary>
    public bool IsLeftBehind(AgentService service) =>
        ServiceMark.Find(service) is null
        && ParseOldHost(service) is { } host
        && (
            host == machine.HostName
            || host == machine.EngineName
            || containers.Find(host)?.Image.Contains("registrator", StringComparison.Ordinal) == true
        );

    /// <summary>
    /// Whether a desired service may replace the agent's service with the same ID. An unmarked service with a custom
    /// <c>SERVICE_ID</c> is replaced only during a takeover, and only if its name and port match.
    /// </summary>
    /// <param name="takesOver">Whether this round takes over the services of gliderlabs/registrator.</param>
    public bool MayReplace(AgentService held, WantedService wanted, bool takesOver) =>
        ServiceMark.Find(held) is { } mark
            ? Owns(mark)
            : IsLeftBehind(held) || (takesOver && held.Service == wanted.Name && held.Port == wanted.Endpoint.Port);

    private static bool IsOfEngine(string owner) => owner.StartsWith(OfEngine, StringComparison.Ordinal);

    // The host name of a container is its short ID, unless it is in the host's network.
    private static string? ContainerOfOldHost(AgentService service) =>
        ParseOldHost(service) is { Length: Container.ShortIdLength } host && host.All(char.IsAsciiHexDigitLower)
            ? host
            : null;

    private static string? ParseOldHost(AgentService service) =>
        service.Kind.Length == 0 && OldId().Match(service.ID) is { Success: true } id ? id.Groups[1].Value : null;

    [GeneratedRegex(@"^([^:]+):[a-zA-Z0-9][a-zA-Z0-9_.-]*:[0-9]+(?::udp)?\z")]
    private static partial Regex OldId();
}
