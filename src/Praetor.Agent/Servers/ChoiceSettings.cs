using System.Net;

namespace Praetor.Agent.Servers;

/// <summary>The part of a client agent's configuration that affects its choice of a Raft cluster.</summary>
public sealed record ChoiceSettings
{
    public bool EnforcesAcls { get; init; }

    /// <summary>Returns the addresses that the agent was told to join.</summary>
    public Func<CancellationToken, Task<IReadOnlyList<IPAddress>>> ResolveJoinAddresses { get; init; } =
        static _ => Task.FromResult<IReadOnlyList<IPAddress>>([]);
}
