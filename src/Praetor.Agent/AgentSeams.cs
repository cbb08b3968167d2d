using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Agent.Checks;
using Praetor.Agent.Membership;
using Praetor.Agent.RemoteExecution;
using Praetor.Agent.Telemetry;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Storage;
using Praetor.ServerCalls;

namespace Praetor.Agent;

/// <summary>The agent's external dependencies, which tests replace with simulations.</summary>
public sealed record AgentSeams
{
    /// <summary>
    /// How the agent calls a server: within the process in a server agent, over the network in a client agent.
    /// </summary>
    public required IServerLink Server { get; init; }

    /// <summary>Resolves the tokens of requests. The caller owns and runs it.</summary>
    public required TokenResolver Tokens { get; init; }

    /// <summary>The agent's gossip pools. The caller owns and disposes them.</summary>
    public required AgentPools Pools { get; init; }

    /// <summary>Where registrations are persisted. Null disables persistence, as in <c>-dev</c>.</summary>
    public required IDisk? Disk { get; init; }

    /// <summary>Identifies the current boot of the host. Saved results of probes count only within the same boot.</summary>
    public string BootId { get; init; } = "";

    /// <summary>One probe for each supported check type, besides TTL and alias checks, which need none.</summary>
    public required IReadOnlyList<ICheckProbe> Probes { get; init; }

    /// <summary>The process's file descriptor limit, which limits concurrent probes. Null means no limit.</summary>
    public int? OpenFilesMax { get; init; }

    /// <summary>Runs the commands of <c>consul exec</c>.</summary>
    public required ICommandRunner Commands { get; init; }

    /// <summary>Creates the keys and signing requests for leaf certificates.</summary>
    public required ICertificateIssuer Certificates { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>For the jitter of checks and of anti-entropy.</summary>
    public required Random Random { get; init; }

    /// <summary>Generates the IDs of the user events that this agent fires.</summary>
    public required IIdSource Ids { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Collects the metrics of the whole agent. The caller owns and disposes it.</summary>
    public required AgentTelemetry Telemetry { get; init; }
}
