using Praetor.Agent.Checks;
using Praetor.Probes.Docker;
using Praetor.Probes.OSServices;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes;

/// <summary>
/// The probes of all check types that this machine supports. A type that is missing here is refused when it is
/// registered.
/// </summary>
public static class CheckProbes
{
    /// <summary>One probe of each kind.</summary>
    /// <param name="time">The clock for their time limits.</param>
    /// <param name="agent">
    /// Gives the agent's own TLS, or null if checks do not use it. Asked for each connection.
    /// </param>
    public static IReadOnlyList<ICheckProbe> All(TimeProvider time, Func<AgentTls?> agent) =>
        [
            new TcpProbe(time, agent),
            new UdpProbe(time),
            new HttpProbe(time, agent),
            new GrpcProbe(time, agent),
            new H2PingProbe(time, agent),
            new ScriptProbe(time),
            new DockerProbe(time, DockerHost.Default),
            .. OSServiceProbe.OfThisMachine(time) is { } services ? [services] : Array.Empty<ICheckProbe>(),
        ];
}
