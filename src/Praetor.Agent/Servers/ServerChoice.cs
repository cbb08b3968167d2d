using Praetor.Model.Membership;

namespace Praetor.Agent.Servers;

/// <summary>
/// Chooses the server that a client agent calls. An agent uses one server at a time, so it needs only one connection.
/// Each agent orders the servers randomly, which spreads the load. Pure.
/// </summary>
public sealed class ServerChoice(Random random)
{
    private List<ServerAddress> _order = [];

    /// <summary>The server to call; null if none is known.</summary>
    public ServerAddress? Current => _order.Count > 0 ? _order[0] : null;

    /// <summary>All servers, the current one first.</summary>
    public IReadOnlyList<ServerAddress> Order => [.. _order];

    /// <summary>How many servers are known.</summary>
    public int Count => _order.Count;

    /// <summary>
    /// Updates the list of live servers. The current server stays current if it is alive. New servers get random
    /// positions.
    /// </summary>
    public void Update(IReadOnlyCollection<ServerAddress> alive)
    {
        _order.RemoveAll(server => !alive.Contains(server));
        foreach (var server in alive.Where(server => !_order.Contains(server)))
        {
            // Insert after the current server, so that a new server does not attract all agents.
            _order.Insert(_order.Count == 0 ? 0 : random.Next(1, _order.Count + 1), server);
        }
    }

    /// <summary>Moves on to the next server if the failed server is the current one.</summary>
    public void Failed(ServerAddress server)
    {
        if (_order.Count > 1 && _order[0] == server)
        {
            _order.RemoveAt(0);
            _order.Add(server);
        }
    }

    /// <summary>Makes this server the current one, unless it is no longer alive.</summary>
    public void Choose(ServerAddress server)
    {
        if (_order.Remove(server))
        {
            _order.Insert(0, server);
        }
    }

    /// <summary>Puts the servers with a lower rank first. Servers of equal rank keep their order.</summary>
    public void Prefer(Func<ServerAddress, int> rank) => _order = [.. _order.OrderBy(rank)];

    /// <summary>Chooses another server, so that agents spread evenly after servers came back.</summary>
    public void Rebalance()
    {
        var shuffled = _order.ToArray();
        random.Shuffle(shuffled);
        _order = [.. shuffled];
    }
}
