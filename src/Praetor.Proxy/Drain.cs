using System.Net;
using System.Net.NetworkInformation;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy;

/// <summary>
/// Lets the traffic of a process that is to stop come to its end, and leaves the ports to a process that replaces it.
/// </summary>
/// <remarks>
/// A port stays open until another process listens on it too, or until the connections from before the signal have
/// ended. So the new process may start before the signal or after it, and no connection is refused in between.
/// </remarks>
/// <param name="pages">
/// The ports of the admin pages. They stay open to the end, unless another process can answer in the place of this one.
/// </param>
internal sealed class Drain(IReadOnlyList<RunningProxy> proxies, IReadOnlyList<ListeningPort> pages, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    // A busy connection of HTTP/1.1 ends with an answer that says so. One that is idle for this long is closed, and
    // seldom meets a request on its way.
    private static readonly TimeSpan IdleGrace = TimeSpan.FromSeconds(2);

    /// <summary>Completes when no port and no connection is open.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var earlier = proxies
            .SelectMany(static proxy => proxy.Connections.All.Select(it => (proxy.Connections, Connection: it)))
            .ToList();
        var (retiring, graceBegan) = (earlier.ConvertAll(static it => it.Connection), time.GetTimestamp());
        foreach (var proxy in proxies)
        {
            proxy.Drain();
        }

        while (proxies.Any(static it => it.Ports.Any(static port => port.IsOpen) || it.Connections.All.Any()))
        {
            earlier.RemoveAll(static it => !it.Connections.Has(it.Connection));
            var open = proxies.SelectMany(static it => it.Ports).Where(static it => it.IsOpen).ToList();
            var shared = open.Count > 0 || pages.Any(static it => it.IsOpen) ? SharedAddresses() : [];
            open.FindAll(port => earlier.Count == 0 || shared.Contains(port.Address))
                .ForEach(static port => port.Close());
            pages.Where(port => shared.Contains(port.Address)).ToList().ForEach(static port => port.Close());
            if (time.GetElapsedTime(graceBegan) > IdleGrace)
            {
                // Connections that were accepted meanwhile get a grace of their own: their first request may be on its
                // way.
                retiring.ForEach(static it => it.Retire());
                (retiring, graceBegan) = (
                    [.. proxies.SelectMany(static it => it.Connections.All)],
                    time.GetTimestamp()
                );
            }

            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private static HashSet<EndPoint> SharedAddresses()
    {
        try
        {
            return
            [
                .. IPGlobalProperties
                    .GetIPGlobalProperties()
                    .GetActiveTcpListeners()
                    .CountBy(static it => it)
                    .Where(static it => it.Value > 1)
                    .Select(static it => it.Key),
            ];
        }
        catch (NetworkInformationException)
        {
            // Without /proc the ports stay open until the earlier connections have ended.
            return [];
        }
    }
}
