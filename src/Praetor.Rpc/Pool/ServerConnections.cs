using System.Diagnostics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;
using Praetor.Sockets;

namespace Praetor.Rpc.Pool;

/// <summary>
/// Calls other servers. It keeps one connection to each server, and another for vital calls, which must not wait
/// behind large replies. It opens more while these are full, and closes idle connections. The padded probe has a
/// connection of its own, because a path with a wrong MTU blocks every later call on the probe's connection.
/// </summary>
/// <param name="dialer">Opens the connections.</param>
/// <param name="grpc">Makes the calls that Consul's servers offer only over gRPC.</param>
/// <param name="callTimeout">How long a response may take, in addition to the wait time of a blocking query.</param>
/// <param name="time">The clock for timeouts.</param>
/// <param name="logger">Logs the calls that failed because their connection broke.</param>
public sealed partial class ServerConnections(
    ServerDialer dialer,
    IRemoteServers grpc,
    TimeSpan callTimeout,
    TimeProvider time,
    ILogger<ServerConnections> logger
) : IRemoteServers, IAsyncDisposable
{
    /// <summary>
    /// The maximum number of connections to one server. The last connection takes no blocking queries, because any
    /// client can send those, and writes and token resolution must keep working.
    /// </summary>
    internal const int ConnectionsMax = 16;

    /// <summary>
    /// A connection has a backlog when it carries this many non-blocking calls. Fewer replies of a usual size do not
    /// delay other calls.
    /// </summary>
    internal const int BacklogMin = 8;

    // These connections come in addition to the ordinary ones.
    private const int VitalConnectionNumber = -1;
    private const int ProbeConnectionNumber = -2;
    private const int NextProbeConnectionNumber = -3;

    // Vital calls wait this long after the dial for their connection to open, and then use an ordinary one. For example, a firewall
    // may let established connections continue, and drop new ones.
    private static readonly TimeSpan VitalWaitMax = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(5);

    // A connection is closed after this time without a call. The probe's connection is replaced at this age.
    private static readonly TimeSpan IdleMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan CleaningInterval = TimeSpan.FromSeconds(10);

    // This is Consul's default wait time for a blocking query.
    private static readonly TimeSpan WaitDefault = TimeSpan.FromMinutes(5);

    // Cancels the first pings of new connections. It has no timer, so it needs no disposal.
    private readonly CancellationTokenSource _closing = new();

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<(string Datacenter, string Address, int Number), Entry> _servers = [];
    private readonly List<Entry> _replaced = [];
    private bool _isDisposed;

    /// <summary>
    /// How long a response may take, in addition to the wait time of a blocking query. It can change at any time.
    /// </summary>
    public TimeSpan CallTimeout { get; set; } = callTimeout;

    /// <summary>
    /// Returns the fair queue's table, which decides whether a KV read is vital. The queue is created later, because it
    /// resolves tokens over these connections.
    /// </summary>
    public required Func<LockedKeys> GetLockedKeys { get; init; }

    /// <summary>
    /// This agent's <c>default_query_time</c>. A server with the same setting holds a blocking query for that long.
    /// </summary>
    public TimeSpan DefaultQueryTime { get; init; }

    /// <summary>
    /// The limit is half of a connection's streams, because the stream of a finished call counts until both ends have
    /// closed it.
    /// </summary>
    internal int CallsPerConnectionMax { get; init; } = 4096;

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        Spans.Current is null
            ? SendAsync(server, method, request, cancellationToken)
            : TraceAsync(server, method, request, cancellationToken);

    public void GiveUpWrites(ServerAddress server)
    {
        List<Entry> entries;
        lock (_gate)
        {
            entries =
            [
                .. _servers
                    .Values.Concat(_replaced)
                    .Where(it => (it.Server.Datacenter, it.Server.Address) == (server.Datacenter, server.Address)),
            ];
        }

        entries.ForEach(static it => it.GiveUpWrites());
    }

    /// <summary>Closes idle connections periodically, until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(CleaningInterval, time, stopping);
            foreach (var entry in TakeIdle())
            {
                await CloseAsync(entry);
            }
        }
    }

    /// <summary>Closes all connections without waiting for a silent server. Calls in progress fail.</summary>
    public async ValueTask DisposeAsync()
    {
        Entry[] entries;
        lock (_gate)
        {
            _isDisposed = true;
            entries = [.. _servers.Values, .. _replaced];
            _servers.Clear();
            _replaced.Clear();
        }

        _closing.Cancel();
        foreach (var entry in entries)
        {
            await CloseAsync(entry);
        }
    }

    private async ValueTask<RpcResult<TReply>> TraceAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        using var span = Spans.Begin(method.Name, ActivityKind.Client);
        span?.SetTag("server.address", server.Address);
        var result = await SendAsync(server, method, request, cancellationToken);
        if (result.Error is { } error)
        {
            span?.SetStatus(ActivityStatusCode.Error, error.Text);
        }

        return result;
    }

    private async ValueTask<RpcResult<TReply>> SendAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (method.IsGrpc)
        {
            return await SendByGrpcAsync(server, method, request, cancellationToken);
        }

        using var call = BeginCall(
            server,
            await ChooseConnectionAsync(server, method, request, cancellationToken),
            request
        );
        if (call.Connection is not { } connection)
        {
            return new RpcError(RpcErrorCode.Overloaded, WellKnownErrors.RateLimited);
        }

        ServerSession session;
        try
        {
            session = await connection.Session.WaitAsync(cancellationToken);
        }
        catch (IOException unreachable)
        {
            return new RpcError(RpcErrorCode.ServerUnreachable, WellKnownErrors.ConnectPrefix + unreachable.Message);
        }

        using var slow = new CancellationTokenSource(ComputeTimeout(request), time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, cancellationToken);
        try
        {
            return await session.CallAsync(method, request, ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            session.GiveUpWrites();
            return new RpcError(RpcErrorCode.Interrupted, "i/o deadline reached");
        }
        catch (Exception broken) when (broken is IOException or WireFormatException)
        {
            session.GiveUpWrites();
            var cause = session.IsReset ? WatchedCalls.Lost(server) : session.ProbableRejection;
            var reason = cause is null ? broken.Message : $"{broken.Message}: {cause}";
            LogCallFailed(logger, method.Name, server.Address, reason);
            return new RpcError(RpcErrorCode.Interrupted, reason);
        }
    }

    private static async ValueTask CloseAsync(Entry entry)
    {
        try
        {
            await (await entry.Session).DisposeAsync();
        }
        catch (IOException)
        {
            // The connection was never established, so there is nothing to close.
        }
    }

    private async ValueTask<RpcResult<TReply>> SendByGrpcAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        using var slow = new CancellationTokenSource(ComputeTimeout(request), time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, cancellationToken);
        try
        {
            return await grpc.CallAsync(server, method, request, ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new RpcError(RpcErrorCode.Interrupted, "i/o deadline reached");
        }
    }

    internal TimeSpan ComputeTimeout<TRequest>(TRequest request)
    {
        if (request is not QueryOptions { MinQueryIndex: > 0, MaxQueryTime: var requested })
        {
            return CallTimeout;
        }

        var usual = DefaultQueryTime > WaitDefault ? DefaultQueryTime : WaitDefault;
        var wait = requested.ToTimeSpan() > TimeSpan.Zero ? requested.ToTimeout() : usual;
        return GoDuration.From(CallTimeout + WaitSettings.WithJitter(wait, share: 1)).ToTimeout();
    }

    /// <summary>Returns the number of the first connection that the call may use.</summary>
    private async ValueTask<int> ChooseConnectionAsync<TRequest>(
        ServerAddress server,
        RpcMethod method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (!VitalCalls.UsesReservedConnection(method, request, GetLockedKeys()))
        {
            return request is ProbeRequest ? ProbeConnectionNumber : 0;
        }

        Entry reserved;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            reserved = ConnectionLocked(server, VitalConnectionNumber);
        }

        try
        {
            var rest = VitalWaitMax - time.GetElapsedTime(reserved.DialedAt);
            await reserved.Session.WaitAsync(rest > TimeSpan.Zero ? rest : TimeSpan.Zero, time, cancellationToken);
            return VitalConnectionNumber;
        }
        catch (Exception failure) when (failure is IOException or TimeoutException)
        {
            // If the server is down, the ordinary connection fails too, and the call reports that error.
            return 0;
        }
    }

    /// <summary>
    /// Takes the first connection that has room. A call that confirms an agent's views skips a connection with a
    /// backlog, because the agent keeps adding reads to that backlog until a confirmation gets through.
    /// </summary>
    private Call BeginCall<TRequest>(ServerAddress server, int first, TRequest request)
    {
        var waits = request is QueryOptions { MinQueryIndex: > 0 };
        var backlogMax = request is ServiceVersionsRequest ? BacklogMin : int.MaxValue;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            for (var number = first; number < (waits ? ConnectionsMax - 1 : ConnectionsMax); number++)
            {
                var entry = ConnectionLocked(server, number);
                if (entry.Calls < CallsPerConnectionMax && entry.Backlog < backlogMax)
                {
                    entry.UsedAt = time.GetTimestamp();
                    entry.CountCalls(1, waits);
                    return new Call(entry, waits);
                }
            }

            return default;
        }
    }

    private Entry ConnectionLocked(ServerAddress server, int number)
    {
        // Datacenters that are reached through gateways may use the same addresses.
        var key = (server.Datacenter, server.Address, number);
        if (_servers.TryGetValue(key, out var present))
        {
            if (present.IsUsable)
            {
                return present;
            }

            // RunAsync closes the old connection later. Its calls are about to fail.
            _replaced.Add(present);
        }

        var isPinged = number is VitalConnectionNumber or NextProbeConnectionNumber;
        var session = isPinged ? ConnectAndPingAsync(server) : ConnectAsync(server);
        return _servers[key] = new Entry(server, session, time.GetTimestamp());
    }

    // This method takes no cancellation token, because other callers wait for the same connection.
    private async Task<ServerSession> ConnectAsync(ServerAddress server)
    {
        // The connection is shared, so its loops must not queue for the slots of the request that happens to open it.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var (connection, socket) = await dialer.OpenAsync(
            server,
            ConnectionKind.MultiplexedCalls,
            CancellationToken.None
        );
        return new ServerSession(
            connection,
            reset: () => socket.Close(timeout: 0),
            () => TcpState.ReadAckAge(socket),
            time
        );
    }

    /// <summary>
    /// The kernel also accepts a connection for a server that has no free file descriptor, or that is about to reject it.
    /// A lock request cannot be sent again after that, so the server must first respond to a ping.
    /// </summary>
    private async Task<ServerSession> ConnectAndPingAsync(ServerAddress server)
    {
        var session = await ConnectAsync(server);
        using var slow = new CancellationTokenSource(PingTimeout, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(slow.Token, _closing.Token);
        try
        {
            await session.CallAsync(StatusMethods.Ping, EmptyRequest.Empty, ended.Token);
            return session;
        }
        catch (Exception failure) when (failure is IOException or WireFormatException or OperationCanceledException)
        {
            await session.DisposeAsync();
            throw new IOException($"dial tcp {server.Address}: the server did not respond", failure);
        }
    }

    private List<Entry> TakeIdle()
    {
        List<Entry> idle;
        lock (_gate)
        {
            foreach (var (key, entry) in _servers.Where(static it => it.Value.IsIdle).ToArray())
            {
                if (time.GetElapsedTime(entry.UsedAt) > IdleMax)
                {
                    RetireLocked(key);
                }
                else if (key.Number == ProbeConnectionNumber && time.GetElapsedTime(entry.DialedAt) > IdleMax)
                {
                    RenewProbeConnectionLocked(key, entry);
                }
            }

            idle = [.. _replaced];
            _replaced.Clear();
        }

        return idle;
    }

    /// <summary>
    /// Opens a new connection for the probe, and uses it from a later round on. A server that accepts no new connections
    /// thereby fails its probes, but only if this agent has no ordinary connection on which its calls still work.
    /// </summary>
    private void RenewProbeConnectionLocked((string Datacenter, string Address, int Number) key, Entry current)
    {
        var nextKey = key with { Number = NextProbeConnectionNumber };
        var next = _servers.GetValueOrDefault(nextKey) ?? ConnectionLocked(current.Server, NextProbeConnectionNumber);
        if (!next.Session.IsCompleted)
        {
            return;
        }

        if (next.IsOpen)
        {
            RetireLocked(key);
            _servers.Remove(nextKey);
            (_servers[key], next.UsedAt) = (next, current.UsedAt);
            return;
        }

        RetireLocked(nextKey);
        if (_servers.GetValueOrDefault(key with { Number = 0 }) is not { IsOpen: true })
        {
            RetireLocked(key);
        }
    }

    private void RetireLocked((string Datacenter, string Address, int Number) key)
    {
        if (_servers.Remove(key, out var entry))
        {
            _replaced.Add(entry);
        }
    }

    [LoggerMessage(LogLevel.Debug, "RPC failed to server: method={Method} server={Server} error={Error}")]
    private static partial void LogCallFailed(ILogger logger, string method, string server, string error);

    /// <summary>Counts as a call of its connection until it is disposed.</summary>
    private readonly struct Call(Entry? connection, bool waits) : IDisposable
    {
        /// <summary>Null if all connections are full.</summary>
        public Entry? Connection => connection;

        public void Dispose() => connection?.CountCalls(-1, waits);
    }

    /// <summary>A connection that is open or is being opened.</summary>
#pragma warning disable VSTHRD002 // Only tasks that have completed are read.
    private sealed class Entry(ServerAddress server, Task<ServerSession> session, long dialedAt)
    {
        private int _calls;
        private int _backlog;

        public int Calls => Volatile.Read(ref _calls);

        /// <summary>The number of calls that are not blocking queries.</summary>
        public int Backlog => Volatile.Read(ref _backlog);

        public Task<ServerSession> Session => session;

        public ServerAddress Server => server;

        public long DialedAt { get; } = dialedAt;

        public long UsedAt { get; set; } = dialedAt;

        public bool IsOpen => session.IsCompletedSuccessfully && session.Result.IsOpen;

        public bool IsUsable => !session.IsCompleted || IsOpen;

        public bool IsIdle => session.IsCompleted && Calls == 0;

        public void GiveUpWrites()
        {
            if (session.IsCompletedSuccessfully)
            {
                session.Result.GiveUpWrites();
            }
        }

        public void CountCalls(int change, bool waits)
        {
            Interlocked.Add(ref _calls, change);
            Interlocked.Add(ref _backlog, waits ? 0 : change);
        }
    }
#pragma warning restore VSTHRD002
}
