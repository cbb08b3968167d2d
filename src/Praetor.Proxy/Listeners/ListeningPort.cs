using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Loops;
using Praetor.Platform.Files;
using Praetor.Proxy.Reporting;

namespace Praetor.Proxy.Listeners;

/// <summary>Binds one address, again and again while that fails, and accepts its connections. A later process of the same user can bind it too.</summary>
/// <param name="mode">The permission bits of a Unix socket, octal; empty for the default.</param>
/// <param name="accepted">Takes each socket, and does not wait.</param>
internal sealed class ListeningPort(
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

    private readonly TaskCompletionSource _closing = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isOpen;

    public EndPoint Address => address;

    public string Mode => mode;

    /// <summary>Whether it is bound at this time.</summary>
    public bool IsOpen => _isOpen;

    /// <summary>Ends <see cref="RunAsync"/>. The connections that were accepted go on.</summary>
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
            for (var failures = 1; (listener = TryBind()) is null; failures++)
            {
                await Task.Delay(Rebinding.After(failures), time, closed);
            }

            _isOpen = true;
            while (true)
            {
                await AcceptAsync(listener, closed);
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
        }
    }

    private async Task AcceptAsync(Socket listener, CancellationToken closed)
    {
        try
        {
            accepted(await listener.AcceptAsync(closed));
        }
        catch (SocketException gone)
            when (gone.SocketErrorCode is SocketError.ConnectionAborted or SocketError.ConnectionReset)
        {
            // The client has left before its turn.
        }
        catch (SocketException failure)
        {
            log.CannotListen(address, failure.Message);
            await Task.Delay(AcceptPause, time, closed);
        }
    }

    /// <summary>Closing would reset the connections that the system has queued for this socket.</summary>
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
            // None is left, or none can be taken.
        }
    }

    private Socket? TryBind()
    {
        Socket? listener = null;
        try
        {
            listener = NewSocket();
            if (address is IPEndPoint)
            {
                BindShared(listener);
            }
            else
            {
                BindFile(listener, $"{address}");
            }

            log.Listening(address);
            return listener;
        }
        catch (Exception failure)
            when (failure is SocketException or IOException or UnauthorizedAccessException or ArgumentException)
        {
            listener?.Dispose();
            log.CannotListen(address, failure.Message);
            return null;
        }
    }

    private Socket NewSocket() => new(address.AddressFamily, SocketType.Stream, ProtocolType.Unspecified);

    private void BindShared(Socket listener)
    {
        var isShared = false;
        try
        {
            using var alone = NewSocket();
            alone.Bind(address);
        }
        catch (SocketException taken) when (taken.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            isShared = true;
        }

        // .NET sets SO_REUSEPORT with it. On Windows it would let any user take the port.
        listener.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, !OperatingSystem.IsWindows());
        listener.Bind(address);
        listener.Listen();
        if (isShared)
        {
            log.SharesPort(address);
        }
    }

    /// <summary>Under another name first, so that the path always leads to a socket that listens and has its mode.</summary>
    private void BindFile(Socket listener, string path)
    {
        if (path.StartsWith('@'))
        {
            listener.Bind(address);
            listener.Listen();
            return;
        }

        if (new FileInfo(path) is { Exists: true, Length: > 0 })
        {
            throw new IOException("a file with content has this name");
        }

        var first = $"{path}~";
        File.Delete(first);
        listener.Bind(new UnixDomainSocketEndPoint(first));
        SocketFile.SetAccess(first, user: "", group: "", mode);
        listener.Listen();
        File.Move(first, path, overwrite: true);
    }
}
