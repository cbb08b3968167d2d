using System.Globalization;

namespace Praetor.Registrator.Containers;

/// <summary>
/// The data that determines a container's services: the result of inspecting it, updated by later events.
/// </summary>
/// <remarks>https://docs.docker.com/reference/api/engine/ ("Inspect a container")</remarks>
internal sealed record Container
{
    /// <summary>The length to which engines shorten the ID of a container, also for its host name.</summary>
    public const int ShortIdLength = 12;

    private const string SettingPrefix = "SERVICE_";

    public required string Id { get; init; }

    public required string Name { get; init; }

    public required string Image { get; init; }

    /// <summary>Whether its entry point or its command is <c>registrator</c>.</summary>
    public required bool IsRegistrator { get; init; }

    /// <summary>True while the container runs or is paused. False while it waits to be restarted.</summary>
    public required bool IsRunning { get; init; }

    public required int ExitCode { get; init; }

    /// <summary>Tells one run of the container from the next.</summary>
    public required DateTimeOffset StartedAt { get; init; }

    /// <summary><c>host</c>, <c>container:ID</c>, or the name of its first network.</summary>
    public required string NetworkMode { get; init; }

    /// <summary>
    /// Its address in each network in which it has one. The first is used unless a network is chosen.
    /// </summary>
    public required IReadOnlyList<(string Network, string Address)> Addresses { get; init; }

    public required IReadOnlyList<ContainerPort> Ports { get; init; }

    public required IReadOnlyDictionary<string, string> Labels { get; init; }

    /// <summary>
    /// The environment variables, then the labels, that start with <c>SERVICE_</c>. The names are in lower case and
    /// lack that prefix.
    /// </summary>
    public required IReadOnlyList<(string Name, string Value)> Settings { get; init; }

    /// <summary>
    /// <c>starting</c>, <c>healthy</c> or <c>unhealthy</c>; empty if the engine runs no health check for it.
    /// </summary>
    public required string Health { get; init; }

    /// <summary>A name or a number; empty for SIGTERM.</summary>
    public required string StopSignal { get; init; }

    /// <summary>
    /// How long the engine waits between the stop signal and SIGKILL. Zero if the container sets no timeout.
    /// </summary>
    public required TimeSpan StopTimeout { get; init; }

    /// <summary>
    /// The output of the <c>-tags</c> template, which is rendered once for each run of the container.
    /// </summary>
    public string Tags { get; init; } = "";

    /// <summary>
    /// The monotonic time until which the container counts as stopping. Null if this run has received no stop signal.
    /// </summary>
    public TimeSpan? StopsUntil { get; init; }

    /// <summary>
    /// Whether the container only holds the network of a Podman pod. Podman's Docker API does not say so, but Podman
    /// names such a container after the pod's short ID or name, and runs it from a pause image or without an image.
    /// </summary>
    public bool IsPodInfra =>
        Name.Split('-') is [var pod, .., "infra"]
        && (
            Image.Length == 0
            || Image.Contains("pause", StringComparison.Ordinal)
            || (pod.Length == ShortIdLength && pod.All(char.IsAsciiHexDigitLower))
        );

    public string ShortId => Shorten(Id);

    public static string Shorten(string id) => id[..Math.Min(id.Length, ShortIdLength)];

    public static Container FromInspection(EngineJson inspection)
    {
        var (config, state, network) = (inspection["Config"], inspection["State"], inspection["NetworkSettings"]);
        var mode = inspection["HostConfig"]["NetworkMode"].Text;
        var labels = config["Labels"].Members.Select(static label => (label.Name, Value: label.Value.Text)).ToList();
        var variables = config["Env"]
            .Items.Select(static variable => variable.Text.Split('=', 2))
            .Select(static parts => (Name: parts[0], Value: parts.ElementAtOrDefault(1) ?? ""));
        return new Container
        {
            Id = inspection["Id"].Text,
            Name = inspection["Name"].Text.TrimStart('/'),
            Image = config["Image"].Text,
            IsRegistrator = BeginsWithRegistrator(config["Entrypoint"]) || BeginsWithRegistrator(config["Cmd"]),
            IsRunning = (state["Running"].IsTrue || state["Paused"].IsTrue) && !state["Restarting"].IsTrue,
            ExitCode = state["ExitCode"].Number,
            StartedAt = DateTimeOffset.TryParse(state["StartedAt"].Text, CultureInfo.InvariantCulture, out var started)
                ? started
                : default,
            NetworkMode = mode,
            Addresses = ReadAddresses(network["Networks"], mode),
            Ports = ContainerPort.ParseAll(config["ExposedPorts"], network["Ports"]),
            Labels = labels.ToDictionary(StringComparer.Ordinal),
            Settings =
            [
                .. from setting in variables.Concat(labels)
                where setting.Name.StartsWith(SettingPrefix, StringComparison.Ordinal)
                select (setting.Name[SettingPrefix.Length..].ToLowerInvariant(), setting.Value),
            ],
            Health = state["Health"]["Status"].Text,
            StopSignal = config["StopSignal"].Text,
            StopTimeout = TimeSpan.FromSeconds(config["StopTimeout"].Number),
        };
    }

    private static bool BeginsWithRegistrator(EngineJson words) =>
        words.Items.FirstOrDefault().Text.Split('/')[^1] == "registrator";

    private static List<(string, string)> ReadAddresses(EngineJson networks, string mode) =>
        [
            .. from network in networks.Members
            let address = network.Value["IPAddress"].Text is { Length: > 0 } four
                ? four
                : network.Value["GlobalIPv6Address"].Text
            where address.Length > 0
            // Other containers cannot connect to an address in Swarm's network ingress.
            orderby network.Name == "ingress", network.Name != "bridge", network.Name != mode
            select (network.Name, address),
        ];
}
