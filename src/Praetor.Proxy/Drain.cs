using System.Net;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy;

/// <summary>Drains the connections of a stopping process, and hands its ports to a successor process.</summary>
/// <remarks>
/// A port stays open until another process also listens on it, or until the connections from before the signal have
/// closed. The new process may therefore start before or after the signal, and no connection is refused in between.
/// </remarks>
/// <param name="pages">
/// The admin ports. They stay open until the exit, unless another process also listens on them.
/// </param>
internal sealed class Drain(IReadOnlyList<RunningProxy> proxies, IReadOnlyList<ListeningPort> pages, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    // A busy HTTP/1.1 connection gets "Connection: close" in its next response. A connection that is idle for this long
    // is closed, which rarely races with a new request.
    private static readonly TimeSpan IdleGrace = TimeSpan.FromSeconds(2);

    /// <summary>Completes when no port and no connection is open.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var earlier = proxies
            .SelectMany(static proxy => proxy.Connections.All.Select(it => (proxy.Connections, Connection: it)))
            .ToList();
        var (retiring, graceBegan) = (ListEstablished(), time.GetTimestamp());
        foreach (var proxy in proxies)
        {
            proxy.Drain();
        }

        while (proxies.Any(static it => it.Ports.Any(static port => port.IsOpen) || it.Connections.All.Any()))
        {
            earlier.RemoveAll(static it => !it.Connections.Has(it.Connection));
            var open = proxies.SelectMany(static it => it.Ports).Where(static it => it.IsOpen).ToList();
            var shared = open.Count > 0 || pages.Any(static it => it.IsOpen) ? SharedAddresses() : [];
            open.FindAll(port => earlier.Count == 0 || shared.Contains(port.BoundAddress))
                .ForEach(static port => port.Close());
            pages.Where(port => shared.Contains(port.BoundAddress)).ToList().ForEach(static port => port.Close());
            if (time.GetElapsedTime(graceBegan) > IdleGrace)
            {
                // Newly accepted connections get their own grace period, because their first request may be in flight.
                retiring.ForEach(static it => it.Retire());
                (retiring, graceBegan) = (ListEstablished(), time.GetTimestamp());
            }

            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    /// <summary>A connection is not idle during its TLS handshake, which can take seconds on a busy host.</summary>
    private List<Downstream> ListEstablished() =>
        [.. proxies.SelectMany(static it => it.Connections.All).Where(static it => it.Chain is not null)];

    private static HashSet<EndPoint> SharedAddresses() =>
        [
            .. ListeningPort
                .ListAll()
                .CountBy(static it => it)
                .Where(static it => it.Value > 1)
                .Select(static it => it.Key),
        ];
}
