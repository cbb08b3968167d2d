using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent.Checks;
using Praetor.Agent.Membership;
using Praetor.Agent.RemoteExecution;
using Praetor.Agent.Telemetry;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Storage;
using Praetor.Links;

namespace Praetor.Agent;

/// <summary>What an agent needs from outside: real in the executable, simulated in tests.</summary>
public sealed record AgentSeams
{
    /// <summary>
    /// How the agent calls a server: within the process in a server agent, over the network in a client agent.
    /// </summary>
    public required IServerLink Server { get; init; }

    /// <summary>Resolves the tokens of requests. The caller owns and runs it.</summary>
    public required TokenResolver Tokens { get; init; }

    /// <summary>The gossip pools it is a member of. The caller owns and disposes them.</summary>
    public required AgentPools Pools { get; init; }

    /// <summary>Where registrations are persisted; null for nowhere, as in <c>-dev</c>.</summary>
    public required IDisk? Disk { get; init; }

    /// <summary>One probe for each supported check type, besides TTL and alias checks, which need none.</summary>
    public required IReadOnlyList<ICheckProbe> Probes { get; init; }

    /// <summary>
    /// How many file descriptors the process may have, which limits the probes under way; null for no limit.
    /// </summary>
    public int? OpenFilesMax { get; init; }

    /// <summary>Runs the commands of <c>consul exec</c>.</summary>
    public required ICommandRunner Commands { get; init; }

    /// <summary>Makes the keys and signing requests of leaves.</summary>
    public required ICertificateIssuer Certificates { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>For the jitter of checks and of anti-entropy.</summary>
    public required Random Random { get; init; }

    /// <summary>For events fired here.</summary>
    public required IIdSource Ids { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>What the whole agent measures. The caller owns and disposes it.</summary>
    public required AgentTelemetry Telemetry { get; init; }
}
