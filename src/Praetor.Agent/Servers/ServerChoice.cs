using Praetor.Model.Membership;

namespace Praetor.Agent.Servers;

/// <summary>
/// Decides which server a client agent calls: one at a time, so that an agent needs one connection, in an order that is
/// random for each agent, so that agents spread over the servers. Pure.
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
    /// Updates the list of live servers. The current one stays if it is among them; new ones join in random places.
    /// </summary>
    public void Update(IReadOnlyCollection<ServerAddress> alive)
    {
        _order.RemoveAll(server => !alive.Contains(server));
        foreach (var server in alive.Where(server => !_order.Contains(server)))
        {
            // Behind the current one: a server that comes must not move all agents to itself.
            _order.Insert(_order.Count == 0 ? 0 : random.Next(1, _order.Count + 1), server);
        }
    }

    /// <summary>Takes the next server, because this one did not answer.</summary>
    public void Failed(ServerAddress server)
    {
        if (_order.Count > 1 && _order[0] == server)
        {
            _order.RemoveAt(0);
            _order.Add(server);
        }
    }

    /// <summary>Takes this server, unless it is no longer alive.</summary>
    public void Choose(ServerAddress server)
    {
        if (_order.Remove(server))
        {
            _order.Insert(0, server);
        }
    }

    /// <summary>Chooses another server, so that agents spread evenly after servers came back.</summary>
    public void Rebalance()
    {
        var shuffled = _order.ToArray();
        random.Shuffle(shuffled);
        _order = [.. shuffled];
    }
}
