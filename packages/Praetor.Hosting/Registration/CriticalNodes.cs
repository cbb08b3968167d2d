using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Finds out whether a critical check of its agent's node, such as maintenance mode, takes an instance out of service.
/// Only the instance's registration calls it.
/// </summary>
internal sealed class CriticalNodes(PraetorClient client, TimeSpan timeout, TimeProvider time)
{
    // If all nodes are critical and the token may not read nodes, an instance tries each agent once in this time.
    private static readonly TimeSpan ReturnPause = TimeSpan.FromMinutes(1);

    // The agents whose nodes have been critical, each with the last time at which the instance saw that.
    private readonly Dictionary<Uri, (string Node, long SeenAt)> _critical = [];

    /// <summary>
    /// Whether an operator had turned on maintenance mode for the instance itself at the last look. A move would end it.
    /// </summary>
    public bool IsInstanceInMaintenance { get; private set; }

    /// <summary>Returns the agents to which the instance should move. The result is empty if it should stay.</summary>
    public async Task<Uri[]> FindBetterAgentsAsync(
        string instanceId,
        Uri current,
        Uri[] agents,
        CancellationToken stopping
    )
    {
        try
        {
            // This list comes first. An operator who takes out the instance and then its node must not cause a move.
            var listed = await ListCriticalNodesAsync(current, stopping).ConfigureAwait(false);

            // The agent lists its node's own checks here, even for a token that may not read the node.
            var health = await client
                .Agent.GetServiceHealthAsync(instanceId, new() { AgentAddress = current, Timeout = timeout }, stopping)
                .ConfigureAwait(false);

            IsInstanceInMaintenance =
                health.Value?.Checks.Any(it => it.CheckId == $"_service_maintenance:{instanceId}") is true;
            if (health.Value?.Checks is not [{ Node: var node }, ..] checks || IsInstanceInMaintenance)
            {
                return [];
            }

            if (!listed.Contains(node) && !checks.Any(it => it.ServiceId is "" && it.Status == CheckStatus.Critical))
            {
                return [];
            }

            // A list that lacks this critical node says nothing about the other nodes either.
            _critical[current] = (node, time.GetTimestamp());
            return Array.FindAll(
                agents,
                it =>
                    !_critical.TryGetValue(it, out var last)
                    || (
                        listed.Contains(node)
                            ? !listed.Contains(last.Node)
                            : time.GetElapsedTime(last.SeenAt) >= ReturnPause
                    )
            );
        }
        catch (PraetorException)
        {
            // The client has logged the failure. The instance is registered, and the next heartbeat looks again.
            return [];
        }
    }

    /// <summary>Only the catalog has the check <c>serfHealth</c>, and the checks of the other nodes.</summary>
    private async Task<HashSet<string>> ListCriticalNodesAsync(Uri agent, CancellationToken stopping)
    {
        var options = new ListChecksOptions
        {
            AgentAddress = agent,
            Timeout = timeout,
            Datacenter = "",
            Consistency = Consistency.Stale,
            Status = CheckStatus.Critical,
            Filter = "ServiceID == \"\"",
        };
        var checks = await client.Health.ListChecksAsync(options, stopping).ConfigureAwait(false);
        return checks.Value.Select(it => it.Node).ToHashSet(StringComparer.OrdinalIgnoreCase);
    }
}
