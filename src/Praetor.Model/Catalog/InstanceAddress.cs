namespace Praetor.Model.Catalog;

/// <summary>Where an instance is called.</summary>
public static class InstanceAddress
{
    private const string Wan = "wan";

    /// <summary>The instance's own address, else that of its node. The host is an IP address or a name.</summary>
    /// <param name="found">As the catalog has it.</param>
    /// <param name="isRemote">
    /// Whether the caller is in another datacenter, and so prefers the tagged addresses <c>wan</c>.
    /// </param>
    public static (string Host, int Port) Of(CheckServiceNode found, bool isRemote)
    {
        var (node, own) = (found.Node ?? Node.Empty, found.Service ?? NodeService.Empty);
        var wan = isRemote ? own.TaggedAddresses?.GetValueOrDefault(Wan) : null;
        var host =
            (wan?.Address ?? own.Address) is { Length: > 0 } ofService ? ofService
            : isRemote && node.TaggedAddresses?.GetValueOrDefault(Wan) is { Length: > 0 } ofNode ? ofNode
            : node.Address;
        return (host, wan is { Port: not 0 } ? wan.Port : own.Port);
    }
}
