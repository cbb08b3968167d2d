using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Transport;
using Praetor.Platform.Loops;
using Praetor.Platform.Storage;

namespace Praetor.Benchmarks;

/// <summary>Three Raft nodes in this process, each with a directory of its own, that talk over TCP.</summary>
internal sealed class ClusterBench : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly List<RaftNode> _nodes = [];
    private readonly List<TcpListener> _listeners = [];
    private readonly List<Task> _running = [];

    public RaftNode Leader => _nodes.First(node => node.ServesNewest);

    public static async Task<ClusterBench> StartAsync(string directory, Func<IStateMachine> machine)
    {
        var bench = new ClusterBench();
        var servers = new List<RaftServer>();
        for (var number = 0; number < 3; number++)
        {
            var listener = new TcpListener(IPAddress.Loopback, 0);
            listener.Start();
            bench._listeners.Add(listener);
            servers.Add(new RaftServer(new ServerId($"s{number}"), $"{listener.LocalEndpoint}", Suffrage.Voter));
        }

        foreach (var server in servers)
        {
            var disk = Directory.CreateDirectory(Path.Join(directory, server.Id.Value)).FullName;
            var node = new RaftNode(
                new RaftOptions { LocalId = server.Id, LocalAddress = server.Address },
                new RaftSeams
                {
                    Disk = new FileDisk(disk),
                    Machine = machine(),
                    Time = TimeProvider.System,
                    Random = new Random(),
                    Threads = new DedicatedThreads(),
                    Loggers = NullLoggerFactory.Instance,
                    Dialer = new Dialer(),
                }
            );
            await node.StartAsync(CancellationToken.None);
            bench._nodes.Add(node);
            bench._running.Add(node.RunAsync(bench._stop.Token));
            bench._running.Add(bench.AcceptAsync(bench._listeners[bench._nodes.Count - 1], node));
        }

        foreach (var node in bench._nodes)
        {
            await node.BootstrapAsync(new ServerConfiguration(servers), CancellationToken.None);
        }

        while (!bench._nodes.Exists(node => node.ServesNewest))
        {
            await Task.Delay(10);
        }

        return bench;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _listeners.ForEach(listener => listener.Stop());
        await Task.WhenAll(_running).ContinueWith(static _ => { }, TaskScheduler.Default);
        foreach (var node in _nodes)
        {
            await node.DisposeAsync();
        }

        _stop.Dispose();
    }

    private async Task AcceptAsync(TcpListener listener, RaftNode node)
    {
        while (true)
        {
            var client = await listener.AcceptTcpClientAsync(_stop.Token);
            client.NoDelay = true;
            _ = node.ServeAsync(client.GetStream(), _stop.Token);
        }
    }

    private sealed class Dialer : IRaftDialer
    {
        public async ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken)
        {
            var client = new TcpClient { NoDelay = true };
            await client.ConnectAsync(IPEndPoint.Parse(address), cancellationToken);
            return client.GetStream();
        }
    }
}
