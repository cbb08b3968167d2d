using System.Collections.Concurrent;
using System.Net;
using System.Security.Authentication;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Streams;
using Praetor.Proxy.Tcp;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// Serves the connections of one proxy. No upstream is dialed before step 4.
/// 1. Find the filter chain.
/// 2. Perform the TLS handshake.
/// 3. Apply the intentions, the connection limit and external authorization.
/// 4. Hand the connection to TCP or HTTP.
/// </summary>
internal sealed class ConnectionHandler(
    ProxyTables tables,
    TrafficReports reports,
    RequestHandler requests,
    HttpServers servers,
    TimeProvider time
)
{
    private const string Displaced = "it was the oldest of too many unfinished handshakes";

    // The timeout for steps 1 and 2 together. It limits how long an unauthenticated client holds a file descriptor.
    private static readonly TimeSpan HandshakeTimeMax = TimeSpan.FromSeconds(10);

    // The open connections of each listener, for chains with a limit. The counts survive listener updates.
    private readonly ConcurrentDictionary<EndPoint, long> _counts = [];
    private readonly OpenHandshakes _handshakes = new();

    public async Task ServeAsync(Downstream downstream)
    {
        if (tables.Listeners.GetValueOrDefault(downstream.Listener) is not { } listener)
        {
            return;
        }

        downstream.IsInbound = listener.IsInbound;
        var traffic = new Traffic(downstream, time);
        if (await AdmitAsync(listener, traffic) is { } rejection)
        {
            traffic.Failure = rejection;
            reports.Ended(traffic, downstream.Chain?.Logs ?? listener.Logs);
        }
        else if (downstream.Chain is { ConnectionsMax: { } limit } limited)
        {
            await ServeWithinAsync(limit, limited, traffic);
        }
        else if (downstream.Chain is { } chain)
        {
            await ServeAsync(chain, traffic);
        }
    }

    private async Task<LocalReply?> AdmitAsync(ListenerTable listener, Traffic traffic)
    {
        var downstream = traffic.Downstream;
        using var timeout = new ResettableTimeout(HandshakeTimeMax, time, downstream.Closed);
        var (place, displaced) = _handshakes.Enter(downstream);
        try
        {
            if (displaced is not null)
            {
                // Wait for the displaced connection's task, which frees its memory. A flood of new connections would
                // otherwise delay that task.
                displaced.Close(Displaced);
                await displaced.Served.WaitAsync(timeout.Token);
            }

            downstream.RedirectedFrom = listener.RestoresDestination
                ? OriginalDestination.Read(downstream.Connection.Socket)
                : null;
            var needsName = listener.NeedsServerName(downstream.Destination);
            var hello = needsName ? await ClientHello.PeekAsync(downstream.Connection, timeout.Token) : null;
            downstream.ServerName = hello is null ? null : ClientHello.ReadServerName(hello);
            if (listener.FindChain(downstream.Destination, downstream.ServerName, downstream.Remote) is not { } chain)
            {
                var name = downstream.ServerName?.Length > 0 ? $" with the SNI {downstream.ServerName}" : "";
                return LocalReply.NoRoute.Because(
                    $"no service at {downstream.Destination} matches a connection from {(downstream.Remote as IPEndPoint)?.Address}{name}"
                );
            }

            if (chain.Tls is { } tls)
            {
                hello = needsName ? hello : await ClientHello.PeekAsync(downstream.Connection, timeout.Token);
                downstream.HasSentHello = hello is not null;
                downstream.UncoveredName = hello is null ? null : tls.FindUncoveredName(hello);
                downstream.Identity = await tls.AcceptAsync(downstream.Connection.StartTls(), timeout.Token);
            }

            return downstream.Reauthorize(tables, chain) is { } denial ? LocalReply.Denied.Because(denial) : null;
        }
        catch (AuthenticationException failure)
        {
            return HandshakeFailed(
                downstream,
                TlsFailure.FindReason(failure) is { } reason and not TlsFailure.NotTls ? reason : failure.Message
            );
        }
        catch (OperationCanceledException) when (timeout.IsOver)
        {
            return HandshakeFailed(downstream, $"it did not complete within {HandshakeTimeMax.TotalSeconds} s");
        }
        catch (Exception ended) when (Connection.HasEnded(ended) && downstream.CloseReason == Displaced)
        {
            return HandshakeFailed(downstream, Displaced);
        }
        catch (Exception ended) when (Connection.HasEnded(ended) && downstream.UncoveredName is { } name)
        {
            return DescribeUncovered(downstream, name);
        }
        finally
        {
            _handshakes.Leave(place);
        }
    }

    private static LocalReply DescribeUncovered(Downstream downstream, string name) =>
        HandshakeFailed(downstream, $"no certificate has the host name {name}");

    private static LocalReply HandshakeFailed(Downstream downstream, string reason) =>
        LocalReply.BadHandshake.Because(
            $"the handshake of {(downstream.Remote as IPEndPoint)?.Address} at {downstream.Listener} failed: {reason}"
        );

    private async Task ServeWithinAsync(ulong limit, FilterChainTable chain, Traffic traffic)
    {
        var listener = traffic.Downstream.Listener;
        try
        {
            if ((ulong)_counts.AddOrUpdate(listener, 1, static (_, count) => count + 1) <= limit)
            {
                await ServeAsync(chain, traffic);
                return;
            }

            traffic.Failure = LocalReply.Overflow.Because($"{listener} has reached its limit of {limit} connections");
            reports.Ended(traffic, chain.Logs);
        }
        finally
        {
            _counts.AddOrUpdate(listener, 0, static (_, count) => count - 1);
        }
    }

    private async Task ServeAsync(FilterChainTable chain, Traffic traffic)
    {
        var downstream = traffic.Downstream;
        foreach (var authorizer in chain.Authorizers)
        {
            if ((traffic.Failure = await authorizer.AuthorizeAsync(traffic)) is not null)
            {
                reports.Ended(traffic, chain.Logs);
                return;
            }
        }

        downstream.Connection.CompleteInline();
        if (chain.Http is { } http)
        {
            await ServeHttpAsync(http.HeadersKiB, traffic);
        }
        else if (chain.Tcp is { } tcp)
        {
            reports.ChangeOpen(traffic, 1);
            try
            {
                traffic.Failure = await new TcpRelay(traffic, tcp, reports, time).RunAsync(tables);
            }
            finally
            {
                reports.ChangeOpen(traffic, -1);
            }

            reports.Ended(traffic, tcp.Logs);
        }
    }

    private async Task ServeHttpAsync(int headersKiB, Traffic traffic)
    {
        var downstream = traffic.Downstream;
        try
        {
            await servers.ServeAsync(downstream, headersKiB, context => requests.ServeAsync(context, downstream));
        }
        finally
        {
            // Clients such as curl check the host name only after the handshake, and then close or reset the connection.
            if (downstream is { HasSentRequest: false, UncoveredName: { } name })
            {
                traffic.Failure = DescribeUncovered(downstream, name);
                reports.Ended(traffic, accessLogs: []);
            }
        }
    }
}
