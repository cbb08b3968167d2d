using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Praetor.Files;
using Praetor.Foundation.Loops;
using Praetor.Platform.Files;
using Praetor.Proxy.Reporting;
using Praetor.Sockets;

namespace Praetor.Proxy.Listeners;

/// <summary>
/// Binds one address, with retries, and accepts its connections. On Linux, a later process of the same proxy can bind
/// the address too. Every other proxy finds the address in use.
/// </summary>
/// <param name="proxy">The <see cref="Sources.ProxySource.Owner"/> of the proxy.</param>
/// <param name="mode">The permission bits of a Unix socket, octal; empty for the default.</param>
/// <param name="accepted">Takes ownership of each socket. Must not block.</param>
internal sealed class ListeningPort(
    string proxy,
    EndPoint address,
    string mode,
    Action<Socket> accepted,
    ProxyLog log,
    TimeProvider time
)
{
    private static readonly Backoff Rebinding = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(5));

    // After accept(2) has failed for lack of descriptors or memory.
    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(100);

    // How long a socket file may get no connection before the port checks that the file is still its own.
    private static readonly TimeSpan FileCheckInterval = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource _closing = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isOpen;
    private volatile EndPoint? _boundAddress;
    private volatile string _bindError = "";

    // The socket file that this port has created, which its time identifies. Null for other addresses.
    private (string Path, DateTime Written)? _file;

    public EndPoint Address => address;

    /// <summary>The address under which the kernel lists the socket.</summary>
    public EndPoint BoundAddress => _boundAddress ?? address;

    /// <summary>Whether a wildcard address accepts both IPv4 and IPv6.</summary>
    public bool IsDualStack { get; init; } = true;

    public string Mode => mode;

    /// <summary>Whether it is bound at this time.</summary>
    public bool IsOpen => _isOpen;

    /// <summary>Why the last attempt to bind has failed; empty once the port is bound or closed.</summary>
    public string BindError => _bindError;

    /// <summary>Is called after <see cref="BindError"/> has changed, and must not block.</summary>
    public Action? BindErrorChanged { get; init; }

    /// <summary>Stops <see cref="RunAsync"/>. Accepted connections stay open.</summary>
    public void Close() => _closing.TrySetResult();

    public async Task RunAsync(CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var listening = ListenAsync(ended.Token);
        await Task.WhenAny(listening, _closing.Task);
        ended.Cancel();
        await listening;
    }

    private async Task ListenAsync(CancellationToken closed)
    {
        Socket? listener = null;
        try
        {
            for (var failures = 1; (listener = await TryBindAsync(closed)) is null; failures++)
            {
                await Task.Delay(Rebinding.After(failures), time, closed);
            }

            using var claim = PortClaim.Take(proxy, address);
            _isOpen = true;
            SetBindError("");
            log.Listening(address);
            while (true)
            {
                await (_file is null ? AcceptAsync(listener, closed) : AcceptUntilIdleAsync(listener, closed));
                if (IsFileAbandoned() && await TryBindAsync(closed) is { } again)
                {
                    listener.Dispose();
                    listener = again;
                    SetBindError("");
                }
            }
        }
        catch (OperationCanceledException) when (closed.IsCancellationRequested)
        {
            AcceptWaiting(listener);
        }
        finally
        {
            listener?.Dispose();
            _isOpen = false;
            SetBindError("");
        }
    }

    private void SetBindError(string error)
    {
        if (error != _bindError)
        {
            _bindError = error;
            BindErrorChanged?.Invoke();
        }
    }

    private async Task AcceptUntilIdleAsync(Socket listener, CancellationToken closed)
    {
        using var idle = new ResettableTimeout(FileCheckInterval, time, closed);
        try
        {
            while (true)
            {
                await AcceptAsync(listener, idle.Token);
                idle.Restart(FileCheckInterval);
            }
        }
        catch (OperationCanceledException) when (!closed.IsCancellationRequested)
        {
            // The caller checks the file.
        }
    }

    /// <summary>
    /// Whether the socket file is gone, or a later process has replaced it and has then exited, as after a failed
    /// upgrade. The time is compared first, because <see cref="HasListener"/> opens a connection.
    /// </summary>
    private bool IsFileAbandoned() =>
        _file is var (path, written)
        && (!File.Exists(path) || (File.GetLastWriteTimeUtc(path) != written && !HasListener()));

    private async Task AcceptAsync(Socket listener, CancellationToken closed)
    {
        try
        {
            accepted(await listener.AcceptAsync(closed));
        }
        catch (SocketException gone)
            when (gone.SocketErrorCode is SocketError.ConnectionAborted or SocketError.ConnectionReset)
        {
            // The client disconnected before it was accepted.
        }
        catch (SocketException failure)
        {
            log.CannotListen(address, failure.Message);
            await Task.Delay(AcceptPause, time, closed);
        }
    }

    /// <summary>Accepts the connections in the backlog, which closing the socket would reset.</summary>
    private void AcceptWaiting(Socket? listener)
    {
        try
        {
            while (listener?.Poll(0, SelectMode.SelectRead) == true)
            {
                listener.Blocking = false;
                var socket = listener.Accept();
                socket.Blocking = true;
                accepted(socket);
            }
        }
        catch (SocketException)
        {
            // The backlog is empty, or no more connections can be accepted.
        }
    }

    private async ValueTask<Socket?> TryBindAsync(CancellationToken closed)
    {
        Socket? listener = null;
        try
        {
            if (address is DnsEndPoint name)
            {
                // As in Consul's built-in proxy, an IPv4 address wins.
                var found = await NameLookups.Shared.ResolveAsync(name.Host, closed);
                var host = found.FirstOrDefault(static it => it.AddressFamily == AddressFamily.InterNetwork, found[0]);
                BindPort(new IPEndPoint(host, name.Port), out listener);
            }
            else if (address is IPEndPoint port)
            {
                BindPort(port, out listener);
            }
            else
            {
                BindFile($"{address}", out listener);
            }

            return listener;
        }
        catch (Exception failure)
            when (failure is SocketException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            listener?.Dispose();
            log.CannotListen(address, failure.Message);
            SetBindError($"cannot listen on {address}: {failure.Message}");
            return null;
        }
    }

    /// <summary>
    /// Without a predecessor, SO_REUSEPORT is set only after the port has been bound. Otherwise two proxies that start
    /// at the same time could both get the port.
    /// </summary>
    private void BindPort(IPEndPoint port, out Socket listener)
    {
        var hasPredecessor = PortClaim.Exists(proxy, address);
        listener = ListenSockets.Bind(port, SocketType.Stream, hasPredecessor ? AllowSharing : null, IsDualStack);
        _boundAddress = listener.LocalEndPoint;
        listener.Listen();
        AllowSharing(listener);
        if (hasPredecessor)
        {
            log.SharesPort(address);
        }
    }

    private static void AllowSharing(Socket listener)
    {
        if (OperatingSystem.IsLinux())
        {
            // .NET sets SO_REUSEPORT together with this option.
            listener.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        }
    }

    /// <summary>
    /// Binds under a temporary name and then renames the file, so the path always refers to a listening socket with the
    /// right mode.
    /// </summary>
    private void BindFile(string path, out Socket listener)
    {
        if (path.StartsWith('@'))
        {
            listener = ListenSockets.Bind(address, SocketType.Stream);
            listener.Listen();
            return;
        }

        path = HostPath.ResolveParents(path);
        var first = $"{path}~";
        if (new FileInfo(path) is { Exists: true, Length: > 0 } || new FileInfo(first) is { Exists: true, Length: > 0 })
        {
            throw new IOException("a non-empty file already exists at this path, or at this path followed by ~");
        }

        if (File.Exists(path) && !PortClaim.Exists(proxy, address) && HasListener())
        {
            throw new SocketException((int)SocketError.AddressAlreadyInUse);
        }

        File.Delete(first);
        listener = ListenSockets.Bind(ListenSockets.CreateUnixAddress(first), SocketType.Stream);
        SocketFile.SetAccess(first, user: "", group: "", mode);
        listener.Listen();
        var written = File.GetLastWriteTimeUtc(first);
        File.Move(first, path, overwrite: true);
        _file = (path, written);
    }

    /// <summary>
    /// A socket file that a process has left behind refuses connections. Any other result means that the socket may be
    /// in use.
    /// </summary>
    private bool HasListener()
    {
        using var probe = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        probe.Blocking = false;
        try
        {
#pragma warning disable RS0030 // A Unix socket needs no lookup, and this call does not block.
            probe.Connect(address);
#pragma warning restore RS0030
            return true;
        }
        catch (SocketException failure)
        {
            return failure.SocketErrorCode is not (SocketError.ConnectionRefused or SocketError.NotSocket);
        }
    }

    /// <summary>Returns the address of each TCP listener in this network namespace.</summary>
    public static IReadOnlyList<EndPoint> ListAll()
    {
        try
        {
            return IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners();
        }
        catch (NetworkInformationException)
        {
            // Without /proc, the ports of a draining proxy stay open until its earlier connections have closed.
            return [];
        }
    }
}
