namespace Praetor.Model.Catalog;

/// <summary>Chooses the address at which clients reach a service instance.</summary>
public static class InstanceAddress
{
    private const string Wan = "wan";

    /// <summary>
    /// Returns the instance's address, or its node's if it has none. The host is an IP address or a name.
    /// </summary>
    /// <param name="found">The instance from the catalog.</param>
    /// <param name="isRemote">
    /// Whether the caller is in another datacenter, and so prefers the tagged addresses <c>wan</c>.
    /// </param>
    public static (string Host, int Port) Get(CheckServiceNode found, bool isRemote)
    {
        var (node, own) = (found.Node ?? Node.Empty, found.Service ?? NodeService.Empty);
        var wan = isRemote ? own.TaggedAddresses?.GetValueOrDefault(Wan) : null;
        var host =
            (wan?.Address ?? own.Address) is { Length: > 0 } ofService ? ofService
            : isRemote && node.TaggedAddresses?.GetValueOrDefault(Wan) is { Length: > 0 } ofNode ? ofNode
            : node.Address;
        return (host, wan is { Port: not 0 } ? wan.Port : own.EffectivePort);
    }
}
