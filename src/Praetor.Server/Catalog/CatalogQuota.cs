using Praetor.Foundation.Text;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>Limits the bytes under each name of a service or node, with those of the writes that are not applied yet. From any thread.</summary>
/// <param name="bytesMax">For each name.</param>
/// <param name="storedOf">What the state has under a name at this moment.</param>
/// <param name="faultOf">The error text for a quoted name.</param>
internal sealed class CatalogQuota(long bytesMax, Func<string, long> storedOf, Func<string, string> faultOf)
{
    // So that the records of a service and its sidecars fit the share of one agent in the memory of replies.
    private const int MemoryDivisor = 32;

    // About 240 usual checks.
    private const long NodeChecksBytesMax = 2 * 1024 * 1024;

    // Guards _unapplied.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _unapplied = new(NameCase.Comparer);

    /// <summary>For the instances and checks of a service, into whose proxies an agent merges long central settings.</summary>
    public static CatalogQuota OfServices(StateStore store, long memoryBytes) =>
        new(
            memoryBytes / MemoryDivisor,
            name => store.View().BytesOfService(name),
            name =>
                $"The instances and checks of service {name} would take more than {memoryBytes / MemoryDivisor} bytes, which needs servers with more memory"
        );

    /// <summary>For the checks of a node itself, which are in the list of each service that has an instance there.</summary>
    public static CatalogQuota OfNodes(StateStore store) =>
        new(
            NodeChecksBytesMax,
            name => store.View().BytesOfNodeChecks(name),
            static name => $"The checks of node {name} itself would take more than {NodeChecksBytesMax} bytes"
        );

    /// <summary>Why there is no room for the growth; null if there is. Either way it counts as unapplied until <see cref="Release"/>.</summary>
    public string? Reserve(Dictionary<string, long> growth)
    {
        string? fault = null;
        foreach (var (name, bytes) in growth)
        {
            // The state is read last: a write that was no longer among the unapplied ones is in it.
            if (AddUnapplied(name, bytes) + storedOf(name) > bytesMax)
            {
                fault = faultOf(GoQuote.Quote(name));
            }
        }

        return fault;
    }

    public void Release(Dictionary<string, long> growth)
    {
        foreach (var (name, bytes) in growth)
        {
            AddUnapplied(name, -bytes);
        }
    }

    private long AddUnapplied(string name, long bytes)
    {
        lock (_gate)
        {
            var sum = _unapplied[name] = _unapplied.GetValueOrDefault(name) + bytes;
            if (sum == 0)
            {
                _unapplied.Remove(name);
            }

            return sum;
        }
    }
}
