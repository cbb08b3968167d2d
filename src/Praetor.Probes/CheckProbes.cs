using Praetor.Agent.Checks;
using Praetor.Probes.Docker;
using Praetor.Probes.OSServices;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes;

/// <summary>
/// The probes for all check types that this host supports. Registering a check of another type fails.
/// </summary>
public static class CheckProbes
{
    /// <summary>One probe of each kind.</summary>
    /// <param name="time">The clock for their time limits.</param>
    /// <param name="agent">
    /// Returns the agent's TLS settings, or null if checks do not use them. Called for each run of a check.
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
            .. OSServiceProbe.CreateForHost(time) is { } services ? [services] : Array.Empty<ICheckProbe>(),
        ];
}
