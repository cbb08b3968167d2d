using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Platform.Loops;
using Praetor.TestKit.Consensus;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// A node of a real cluster: threads of its own, and TCP on loopback with the type byte that the server port expects.
/// </summary>
internal sealed class TcpMember : IAsyncDisposable
{
    private const byte RaftConnection = 1;

    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Socket> _accepted = [];
    private Task _running = Task.CompletedTask;
    private Task _accepting = Task.CompletedTask;

    public TcpMember(
        string id,
        string address,
        IDisk disk,
        ILoggerFactory loggers,
        Func<RaftOptions, RaftOptions>? change = null,
        RawMachine? raw = null
    )
    {
        Raw = raw ?? new RawMachine();
        Server = new RaftServer(new ServerId(id), address, Suffrage.Voter);
        _listener = new TcpListener(IPEndPoint.Parse(address));
        var options = new RaftOptions
        {
            LocalId = Server.Id,
            LocalAddress = address,
            // Simulations that run beside these tests take both cores: a leader must not step down because a process
            // had to wait for one.
            ElectionTimeout = TimeSpan.FromSeconds(4),
            LeaderLease = TimeSpan.FromSeconds(3),
        };
        Node = new RaftNode(
            change?.Invoke(options) ?? options,
            new RaftSeams
            {
                Disk = disk,
                Machine = raw ?? (IStateMachine)Machine,
                Time = TimeProvider.System,
                Random = new Random(),
                Threads = new DedicatedThreads(),
                Loggers = loggers,
                Dialer = new Dialer(),
            }
        );
    }

    public RaftServer Server { get; }

    public RaftNode Node { get; }

    public ListMachine Machine { get; } = new();

    /// <summary>The state machine instead of <see cref="Machine"/>, where the constructor was given it.</summary>
    public RawMachine Raw { get; }

    public async Task StartAsync()
    {
        await Node.StartAsync(CancellationToken.None);
        _listener.Start();
        _running = Node.RunAsync(_stop.Token);
        _accepting = AcceptAsync();
    }

    /// <summary>Breaks the connections that others have opened to this one, while all processes live.</summary>
    public void BreakConnections()
    {
        lock (_accepted)
        {
            _accepted.ForEach(socket => socket.Dispose());
            _accepted.Clear();
        }
    }

    /// <summary>Closes everything at once, as the end of the process does.</summary>
    public async Task KillAsync()
    {
        if (_stop.IsCancellationRequested)
        {
            return;
        }

        _listener.Stop();
        BreakConnections();
        await _stop.CancelAsync();
        await Task.WhenAll(_running, _accepting).ContinueWith(static _ => { }, TaskScheduler.Default);
        Assert.False(_running.IsFaulted, _running.Exception?.ToString());
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        await Node.DisposeAsync();
        _stop.Dispose();
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            var socket = await _listener.AcceptSocketAsync(_stop.Token);
            lock (_accepted)
            {
                _accepted.Add(socket);
            }

            _ = ServeAsync(socket);
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        socket.NoDelay = true;
        try
        {
            await using var stream = new NetworkStream(socket, ownsSocket: true);
            var type = new byte[1];
            await stream.ReadExactlyAsync(type, _stop.Token);
            Assert.Equal(RaftConnection, type[0]);
            await Node.ServeAsync(stream, _stop.Token);
        }
        catch (Exception ended)
            when (ended is IOException or OperationCanceledException or ObjectDisposedException or WireFormatException)
        {
            // The other side is gone, or we are.
        }
    }

    internal sealed class Dialer : IRaftDialer
    {
        public async ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken)
        {
            var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            try
            {
                await socket.ConnectAsync(IPEndPoint.Parse(address), cancellationToken);
                await socket.SendAsync(new byte[] { RaftConnection }, cancellationToken);
                return new NetworkStream(socket, ownsSocket: true);
            }
            catch (OperationCanceledException)
            {
                socket.Dispose();
                throw;
            }
            catch (SocketException failure)
            {
                socket.Dispose();
                throw failure.SocketErrorCode == SocketError.ConnectionRefused
                    ? new ConnectionRefusedException(failure.Message, failure)
                    : new IOException(failure.Message, failure);
            }
        }
    }
}
