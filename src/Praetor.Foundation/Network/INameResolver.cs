using System.Net;

namespace Praetor.Foundation.Network;

/// <summary>Resolves host names with the host's resolver configuration. Tests replace it with a fake.</summary>
public interface INameResolver
{
    /// <summary>All addresses of a name, in the resolver's order.</summary>
    /// <exception cref="TransportException">
    /// The name does not exist, or no DNS server responds. The message matches Go's.
    /// </exception>
    ValueTask<IReadOnlyList<IPAddress>> ResolveAsync(string host, CancellationToken cancellationToken);
}
