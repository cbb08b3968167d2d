using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Platform.Network;

/// <summary>Uses the operating system's resolver, which retries over TCP if a response is too long for UDP.</summary>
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
