using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.ServerCalls;

namespace Praetor.Acl.Tokens;

/// <summary>Where a <see cref="TokenResolver"/> runs, and where it finds tokens.</summary>
public sealed record TokenSeams
{
    /// <summary>The agent that the recovery token may change.</summary>
    public required string NodeName { get; init; }

    /// <summary>Policies and identities that are limited to other datacenters do not apply.</summary>
    public required string Datacenter { get; init; }

    /// <summary>A server's own state; null in a client agent.</summary>
    public IAclState? State { get; init; }

    /// <summary>Provides the tokens, roles and policies that <see cref="State"/> does not have.</summary>
    public required IServerLink Servers { get; init; }

    /// <summary>
    /// The datacenter of <see cref="Servers"/>: the agent's own in a client, the primary one in a server.
    /// </summary>
    public required string ServersDatacenter { get; init; }

    public required AgentTokens AgentTokens { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }
}
