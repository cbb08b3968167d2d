namespace Praetor.Client;

/// <summary>
/// The place of a watch, a lock or a single blocking query among the connections of this process. A watch keeps its
/// place between two queries, so that a new watch cannot displace it. Equal queries share one place.
/// </summary>
internal sealed class ConnectionReservation : IDisposable
{
    // Static, because an agent counts the connections of all clients at one address together.
    // For each agent, it has the number of reservations of each query. It is also the lock for _held.
    private static readonly Dictionary<string, Dictionary<QueryKey, int>> Agents = [];

    private (string Agent, QueryKey Query)? _held;

    /// <summary>Whether the agent has responded to a query with this reservation.</summary>
    public bool IsConfirmed { get; set; }

    /// <summary>Whether no equal query had a place, so that this reservation needs a connection of its own.</summary>
    public bool NeedsConnection { get; private set; }

    /// <summary>Takes a place, unless this reservation already has one.</summary>
    /// <exception cref="PraetorConnectionLimitException">All places are taken.</exception>
    public void Take(string agent, QueryKey query, int connectionLimit)
    {
        lock (Agents)
        {
            if (_held is not null)
            {
                return;
            }

            var queries = Agents.GetValueOrDefault(agent) ?? [];
            NeedsConnection = !queries.ContainsKey(query);
            if (NeedsConnection && queries.Count >= ConnectionPools.WaitingMax(connectionLimit))
            {
                throw new PraetorConnectionLimitException(
                    $"This process already has {queries.Count} different watches and locks at the agent {agent}. Each "
                        + $"needs a connection, and the agent accepts {connectionLimit} connections from one address. "
                        + PraetorConnectionLimitException.Advice
                );
            }

            queries[query] = queries.GetValueOrDefault(query) + 1;
            Agents[agent] = queries;
            _held = (agent, query);
        }
    }

    public void Dispose()
    {
        lock (Agents)
        {
            if (_held is not var (agent, query))
            {
                return;
            }

            _held = null;
            var queries = Agents[agent];
            if (--queries[query] == 0)
            {
                queries.Remove(query);
            }

            if (queries.Count == 0)
            {
                Agents.Remove(agent);
            }
        }
    }
}
