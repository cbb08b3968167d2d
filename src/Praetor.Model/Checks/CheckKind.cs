using Praetor.Model.Services;

namespace Praetor.Model.Checks;

/// <summary>The types of health checks.</summary>
/// <remarks>
/// A new type also needs cases in <c>CheckRules</c>, <c>CheckProbes</c> and <c>CheckTypeNames</c>, and fields in
/// <c>CheckType</c>, <c>HealthCheckDefinition</c> and <c>AgentHealthCheckDefinition</c>.
/// </remarks>
public enum CheckKind
{
    /// <summary>The service reports by itself, and is critical when it stops doing so.</summary>
    Ttl,

    /// <summary>Sends an HTTP request and evaluates the status code of the response.</summary>
    Http,

    /// <summary>Passes if a TCP connection can be opened.</summary>
    Tcp,

    /// <summary>Sends a UDP datagram to the service.</summary>
    Udp,

    /// <summary>Uses the gRPC health checking protocol.</summary>
    Grpc,

    /// <summary>A command in a container.</summary>
    Docker,

    /// <summary>Runs a command and evaluates its exit code.</summary>
    Script,

    /// <summary>Sends an HTTP/2 PING frame.</summary>
    H2Ping,

    /// <summary>The health of another service.</summary>
    Alias,

    /// <summary>A service of the operating system.</summary>
    OSService,
}

/// <summary>Finds the type of a check from its definition.</summary>
public static class CheckKinds
{
    /// <summary>
    /// The type of a check. If the definition contains several, the first one below counts, as in Consul.
    /// </summary>
    public static CheckKind Get(CheckType type) =>
        type switch
        {
            { Http.Length: > 0 } => CheckKind.Http,
            { Tcp.Length: > 0 } => CheckKind.Tcp,
            { Udp.Length: > 0 } => CheckKind.Udp,
            { Grpc.Length: > 0 } => CheckKind.Grpc,
            { DockerContainerID.Length: > 0, ScriptArgs.Count: > 0 } => CheckKind.Docker,
            { ScriptArgs.Count: > 0 } => CheckKind.Script,
            { H2Ping.Length: > 0 } => CheckKind.H2Ping,
            { OSService.Length: > 0 } => CheckKind.OSService,
            _ when IsAlias(type) => CheckKind.Alias,
            _ => CheckKind.Ttl,
        };

    /// <summary>The kind's name in <c>Type</c> of a check.</summary>
    public static string GetName(CheckKind kind) =>
        kind switch
        {
            CheckKind.Ttl => "ttl",
            CheckKind.Http => "http",
            CheckKind.Tcp => "tcp",
            CheckKind.Udp => "udp",
            CheckKind.Grpc => "grpc",
            CheckKind.Docker => "docker",
            CheckKind.Script => "script",
            CheckKind.H2Ping => "h2ping",
            CheckKind.Alias => "alias",
            CheckKind.OSService => "os_service",
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "not a kind of check"),
        };

    /// <summary>Whether a command is run, on the host or in a container.</summary>
    public static bool RunsCommand(CheckType type) => type.ScriptArgs is { Count: > 0 };

    private static bool IsAlias(CheckType type) => type.AliasNode.Length > 0 || type.AliasService.Length > 0;
}
