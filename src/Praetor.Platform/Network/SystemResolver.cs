using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Platform.Network;

/// <summary>
/// The operating system's resolver, which asks again over TCP where an answer is too long for a packet.
/// </summary>
public sealed class SystemResolver : INameResolver
{
    /// <inheritdoc/>
    public async ValueTask<IReadOnlyList<IPAddress>> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        try
        {
            return await NameLookups.Shared.ResolveAsync(host, cancellationToken);
        }
        catch (SocketException unknown)
        {
            throw new TransportException($"lookup {host}: no such host", unknown);
        }
    }
}
