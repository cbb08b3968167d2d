using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Dns.Recursion;
using Praetor.Foundation.Loops;
using Praetor.ServerCalls;

namespace Praetor.Dns.Listeners;

/// <summary>
/// The agent's DNS server. Each address has a TCP listener and, on Linux, one UDP socket and thread per core, up to 16.
/// Start the server only once.
/// </summary>
public sealed class DnsServer : IAsyncDisposable
{
    private readonly IReadOnlyList<IPEndPoint> _addresses;
    private readonly DnsSeams _seams;
    private readonly DnsMetrics _metrics;
    private readonly ResponderSource _responders;
    private readonly PendingResponses _later;
    private readonly RelayedQueries _relayed;
    private readonly List<DnsSockets> _sockets = [];
    private readonly List<IPEndPoint> _bound = [];
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _threads = [];

    /// <param name="addresses">The addresses to listen on. Port 0 selects a free port.</param>
    /// <param name="settings">The initial settings.</param>
    /// <param name="link">The server that has the catalog.</param>
    /// <param name="seams">Clock, randomness and threads.</param>
    public DnsServer(IReadOnlyList<IPEndPoint> addresses, DnsSettings settings, IServerLink link, DnsSeams seams)
    {
        _addresses = addresses;
        _seams = seams;
        _metrics = new DnsMetrics(seams.Meters, settings.NodeName);
        _responders = new ResponderSource(settings, link, new Recursors(seams), _metrics, seams.Time, seams.Random);
        _relayed = new RelayedQueries(_responders);
        _later = new PendingResponses(seams.Loggers.CreateLogger<PendingResponses>());
    }

    /// <summary>The listening addresses, with port 0 replaced by the actual port.</summary>
    public IReadOnlyList<IPEndPoint> BoundAddresses => _bound;

    /// <summary>Binds the addresses and starts serving queries.</summary>
    /// <param name="background">Where its loops run.</param>
    /// <exception cref="IOException">An address cannot be bound, for example because it is in use.</exception>
    public void Start(Background background)
    {
        foreach (var address in _addresses)
        {
            try
            {
                Listen(DnsSockets.Open(address, Environment.ProcessorCount), background);
            }
            catch (SocketException failure)
            {
                throw new IOException($"DNS cannot listen on {address}: {failure.Message}", failure);
            }
        }
    }

    /// <summary>Responds to a DNS message that arrived over another protocol, such as gRPC. Thread-safe.</summary>
    /// <returns>
    /// The response. It is empty if the message is not a query, and null if too many queries are pending.
    /// </returns>
    public ValueTask<byte[]?> RespondAsync(
        ReadOnlyMemory<byte> message,
        bool isTcp,
        IPAddress client,
        CancellationToken cancellationToken
    ) => _relayed.RespondAsync(message, isTcp ? Transport.Tcp : Transport.Udp, client, cancellationToken);

    /// <summary>Replaces the settings for future queries, but not the listening addresses. Thread-safe.</summary>
    public void Apply(DnsSettings settings) => _responders.Apply(settings);

    /// <summary>
    /// Stops the listeners. Queries that wait for servers are not answered. May be called more than once.
    /// </summary>
    public async ValueTask StopAsync()
    {
        _stopping.Cancel();
        _sockets.ForEach(static sockets => sockets.CloseUdp());
        await Task.WhenAll(_threads);
        await _later.StoppedAsync();
        // Close the TCP sockets last. A listener would report an error if its socket were closed while it runs.
        _sockets.ForEach(static sockets => sockets.Dispose());
    }

    /// <summary>Stops, if that has not been done.</summary>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stopping.Dispose();
        _metrics.Dispose();
    }

    private void Listen(DnsSockets sockets, Background background)
    {
        var bound = sockets.Address;
        _sockets.Add(sockets);
        _bound.Add(bound);
        Run(background, $"dns-tcp-{bound}", new TcpListener(sockets.Tcp, _responders, _seams).RunAsync);
        foreach (var (i, udp) in sockets.Udp.Index())
        {
            var responding = new UdpListener(
                udp,
                _responders,
                _later,
                _seams.Time,
                _seams.Loggers.CreateLogger<UdpListener>()
            );
            Run(
                background,
                $"dns-udp-{bound}-{i}",
                stopping => _seams.Threads.RunAsync("dns-udp", Blocking(responding), stopping)
            );
        }
    }

    private static Func<CancellationToken, Task> Blocking(UdpListener listener) =>
        stopping =>
        {
            // The thread blocks in the socket and never runs continuations: an answer that waits for a server needs the
            // pool.
            SynchronizationContext.SetSynchronizationContext(null);
            listener.Run(stopping);
            return Task.CompletedTask;
        };

    private void Run(Background background, string name, Func<CancellationToken, Task> work)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _threads.Add(ended.Task);
        background.Run(
            name,
            async stopping =>
            {
                try
                {
                    await work(stopping);
                }
                finally
                {
                    ended.SetResult();
                }
            },
            _stopping.Token
        );
    }
}
