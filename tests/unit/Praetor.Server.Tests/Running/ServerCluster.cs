using Praetor.Consensus;
using Praetor.Consensus.Transport;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Server.Tests.Running;

/// <summary>
/// Several whole servers in real time, connected in memory: Raft's connections are streams, calls between servers are
/// calls in the process. Each has a gossip pool of its own, in which this class plays the other members.
/// </summary>
internal sealed class ServerCluster : IAsyncDisposable, IRaftDialer, IRemoteServers, ISnapshotDialer
{
    // Members that the test no longer responds for would be suspected and fail after some seconds.
    private static readonly TimeSpan GossipInterval = TimeSpan.FromMilliseconds(200);

    private readonly CancellationTokenSource _stop = new();

    // Guards _servers, _elsewhere and _members.
    private readonly Lock _gate = new();
    private readonly SortedList<string, IReadOnlyList<string>> _elsewhere = new(StringComparer.Ordinal);
    private readonly SortedList<string, IReadOnlyList<ServerId>> _idsElsewhere = new(StringComparer.Ordinal);
    private readonly SortedList<string, ClusterServer> _servers = new(StringComparer.Ordinal);
    private readonly SortedList<string, (string Address, IReadOnlyDictionary<string, string> Tags)> _members = new(
        StringComparer.Ordinal
    );
    private readonly Task _gossip;
    private uint _incarnation;

    private volatile Failure? _nextFailure;
    private int _hungRequests;

    public ServerCluster() => _gossip = GossipAsync();

    /// <summary>Whether the servers of other clusters have access control on.</summary>
    public bool IsGuardedElsewhere { get; init; }

    /// <summary>
    /// The server that takes requests and responds to none, as a process that was stopped by SIGSTOP.
    /// </summary>
    public string HungAddress { get; set; } = "";

    /// <summary>How many calls and snapshot connections have reached that server.</summary>
    public int HungRequests => Volatile.Read(ref _hungRequests);

    /// <summary>What all servers logged.</summary>
    public LogRecorder Log { get; } = new();

    /// <summary>The servers that run.</summary>
    public IReadOnlyList<ClusterServer> Servers
    {
        get
        {
            lock (_gate)
            {
                return [.. _servers.Values];
            }
        }
    }

    /// <summary>The server that leads and that a majority has confirmed.</summary>
    public ClusterServer? Leader => Servers.FirstOrDefault(static it => it.Raft.IsReadyLeader);

    /// <summary>Makes the next call of a method between servers return an error after it was carried out.</summary>
    public void FailOnce(RpcMethod method, RpcError error) => _nextFailure = new Failure(method, error);

    /// <summary>Starts a server and has all others learn of it, unless it is not announced.</summary>
    public async Task<ClusterServer> StartAsync(ClusterServerOptions options, bool isAnnounced = true)
    {
        var server = new ClusterServer(options, this);
        await server.StartAsync();
        lock (_gate)
        {
            _servers[options.Name] = server;
            if (isAnnounced)
            {
                _members[options.Name] = ("127.0.0.1", options.Tags);
            }
        }

        return server;
    }

    /// <summary>
    /// Has all servers learn of one that does not run here, and that reports which servers its cluster has.
    /// </summary>
    public void AddElsewhere(ClusterServerOptions options, params IReadOnlyList<string> peers) =>
        AddElsewhere(options, ids: [], peers);

    /// <summary>
    /// The same, with the IDs of the cluster's servers. Null means that the server does not reveal them.
    /// </summary>
    public void AddElsewhere(ClusterServerOptions options, IReadOnlyList<ServerId>? ids, IReadOnlyList<string> peers)
    {
        lock (_gate)
        {
            if (ids is not null)
            {
                _idsElsewhere[options.Address] = ids;
            }

            _elsewhere[options.Address] = peers;
            _members[options.Name] = ("127.0.0.1", options.Tags);
        }
    }

    /// <summary>Has all servers learn of one that gossips and does not respond.</summary>
    public void AddSilent(ClusterServerOptions options)
    {
        lock (_gate)
        {
            _members[options.Name] = ("127.0.0.1", options.Tags);
        }
    }

    /// <summary>Ends a server at once; the others see that it failed.</summary>
    public async Task KillAsync(ClusterServer server)
    {
        lock (_gate)
        {
            _servers.Remove(server.Options.Name);
            _members.Remove(server.Options.Name);
        }

        await server.DisposeAsync();
        Tell(MemberPackets.Failed(server.Options.Name, ++_incarnation));
    }

    /// <summary>Ends a server that announced before that it leaves.</summary>
    public async Task LeaveAsync(ClusterServer server)
    {
        lock (_gate)
        {
            _servers.Remove(server.Options.Name);
            _members.Remove(server.Options.Name);
        }

        Tell(MemberPackets.Leaves(server.Options.Name, 100 + ++_incarnation));
        Tell(MemberPackets.Failed(server.Options.Name, ++_incarnation));
        await server.DisposeAsync();
    }

    /// <summary>Waits until the servers are as a test expects.</summary>
    public Task UntilAsync(string what, Func<bool> isSo) => UntilAsync(what, () => Task.FromResult(isSo()));

    /// <summary>Waits until the servers are as a test expects.</summary>
    public async Task UntilAsync(string what, Func<Task<bool>> isSo)
    {
        var deadline = DateTime.UtcNow + TimeSpan.FromSeconds(40);
        while (!await isSo())
        {
            Assert.True(
                DateTime.UtcNow < deadline,
                $"{what} did not happen.\n{string.Join('\n', Servers)}\n{string.Join('\n', Log.Lines)}"
            );
            await Task.Delay(10);
        }
    }

    async ValueTask<Stream> IRaftDialer.DialAsync(string address, CancellationToken cancellationToken)
    {
        // The other server's side must not run on the dialer's thread, which ends with its link.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var server =
            Find(address) ?? throw new ConnectionRefusedException($"dial tcp {address}: connect: connection refused");
        var (here, there) = DuplexStream.Connect();
        server.Serve(there);
        return here;
    }

    ValueTask<SnapshotChannel> ISnapshotDialer.DialAsync(ServerAddress server, CancellationToken cancellationToken)
    {
        var (here, there) = DuplexStream.Connect();
        if (server.Address == HungAddress)
        {
            Interlocked.Increment(ref _hungRequests);
        }
        else
        {
            (Find(server.Address) ?? throw new IOException("connection refused")).ServeSnapshot(there);
        }

        return ValueTask.FromResult(new SnapshotChannel(here, static () => ValueTask.CompletedTask));
    }

    async ValueTask<RpcResult<TReply>> IRemoteServers.CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (server.Address == HungAddress)
        {
            Interlocked.Increment(ref _hungRequests);
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        }

        if (Find(server.Address) is not { } called)
        {
            lock (_gate)
            {
                if (method.Name == StatusMethods.Peers.Name && _elsewhere.TryGetValue(server.Address, out var peers))
                {
                    return (RpcResult<TReply>)(object)RpcResult.Success<IReadOnlyList<string>?>(peers);
                }

                if (IsGuardedElsewhere && _idsElsewhere.TryGetValue(server.Address, out var guarded))
                {
                    return method.Name == StatusMethods.RaftServerIds.Name
                        ? (RpcResult<TReply>)
                            (object)
                                RpcResult.Success<IReadOnlyList<string>?>([.. guarded.Select(static id => id.Value)])
                        : RpcError.PermissionDenied;
                }

                if (
                    method.Name == OperatorMethods.RaftGetConfiguration.Name
                    && _idsElsewhere.TryGetValue(server.Address, out var ids)
                )
                {
                    RpcResult<RaftConfiguration> reply = new RaftConfiguration
                    {
                        Servers = [.. ids.Select(static id => new RaftServerEntry { ID = id.Value })],
                    };
                    return (RpcResult<TReply>)(object)reply;
                }
            }

            return new RpcError(
                RpcErrorCode.ServerUnreachable,
                $"dial tcp {server.Address}: connect: connection refused"
            );
        }

        var result = await called.Link.CallAsync(method, request, cancellationToken);
        if (_nextFailure is not { } failure || failure.Method != method)
        {
            return result;
        }

        _nextFailure = null;
        return failure.Error;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _gossip;
        foreach (var server in Servers)
        {
            // Others may still connect to it, until it is removed.
            lock (_gate)
            {
                _servers.Remove(server.Options.Name);
            }

            await server.DisposeAsync();
        }

        _stop.Dispose();
    }

    private ClusterServer? Find(string address) => Servers.FirstOrDefault(it => it.Options.Address == address);

    /// <summary>Has the members say again and again that they are alive.</summary>
    private async Task GossipAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            List<byte[]> alive;
            lock (_gate)
            {
                _incarnation++;
                alive =
                [
                    .. _members.Select(it =>
                        MemberPackets.Alive(it.Key, it.Value.Address, it.Value.Tags, _incarnation)
                    ),
                ];
            }

            alive.ForEach(Tell);
            await Task.Delay(GossipInterval, _stop.Token).ContinueWith(static _ => { }, TaskScheduler.Default);
        }
    }

    private void Tell(byte[] packet)
    {
        foreach (var server in Servers)
        {
            server.Network.Deliver(packet);
        }
    }

    private sealed record Failure(RpcMethod Method, RpcError Error);
}
