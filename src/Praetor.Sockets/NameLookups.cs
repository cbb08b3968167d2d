using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Network;

namespace Praetor.Sockets;

/// <summary>Resolves host names without occupying the thread pool. Any thread may call it.</summary>
/// <remarks>
/// The host's resolver (getaddrinfo) blocks and cannot be cancelled, and .NET would run it on the thread pool. Here,
/// each lookup has its own thread, and all callers that need the same name share one lookup. Results are not cached.
/// See docs/decisions/0014-one-way-to-connect.md.
/// </remarks>
public sealed class NameLookups
{
    // The limit allows one thread for each health check that can run at the same time. Further lookups wait.
    private const int ThreadsMax = 1024;

    private readonly ConcurrentDictionary<string, Task<IPAddress[]>> _running = new(StringComparer.OrdinalIgnoreCase);
    private readonly Func<string, IPAddress[]> _resolve;
    private readonly SemaphoreSlim _threads;

    internal NameLookups(Func<string, IPAddress[]> resolve, SemaphoreSlim threads)
    {
        _resolve = resolve;
        _threads = threads;
    }

    /// <summary>
    /// Uses the host's resolver. The lookups may take a quarter of the threads that the process may have, because the
    /// runtime terminates the process if it cannot start a thread for its pool.
    /// </summary>
    public static NameLookups Shared { get; } =
        new(HostResolver.Resolve, new SemaphoreSlim(Math.Clamp(ThreadLimit.Read("/") / 4, 1, ThreadsMax)));

    /// <summary>Returns at least one address, in the resolver's order.</summary>
    /// <param name="host">A host name, or an IP address, which needs no lookup.</param>
    /// <param name="cancellationToken">Cancels the wait. A lookup that has started continues on its thread.</param>
    /// <exception cref="SocketException">The name is invalid or unknown, or no name server has responded.</exception>
    public async ValueTask<IReadOnlyList<IPAddress>> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        if (IPText.TryParseHost(host, out var literal))
        {
            return [literal];
        }

        if (!_running.TryGetValue(host, out var lookup))
        {
            await _threads.WaitAsync(cancellationToken);
            lookup = StartOrJoinAsync(host);
        }

        var addresses = await lookup.WaitAsync(cancellationToken);
        return addresses.Length > 0 ? addresses : throw new SocketException((int)SocketError.NoData);
    }

    private Task<IPAddress[]> StartOrJoinAsync(string host)
    {
        var result = new TaskCompletionSource<IPAddress[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        var lookup = _running.GetOrAdd(host, result.Task);
        if (lookup != result.Task)
        {
            _threads.Release();
            return lookup;
        }

        try
        {
            new Thread(() => Run(host, result)) { Name = "name lookup", IsBackground = true }.UnsafeStart();
        }
        catch (OutOfMemoryException)
        {
            // The runtime throws this exception when the kernel permits no further thread.
            Finish(host);
            result.SetException(
                new SocketException((int)SocketError.ProcessLimit, $"cannot start a thread to look up {host}")
            );
        }

        return lookup;
    }

    private void Run(string host, TaskCompletionSource<IPAddress[]> result)
    {
        try
        {
            var addresses = _resolve(host);
            Finish(host);
            result.SetResult(addresses);
        }
        catch (Exception failure)
        {
            // The callers get every exception. .NET throws an ArgumentException for a name that is too long.
            Finish(host);
            result.SetException(
                failure is ArgumentException ? new SocketException((int)SocketError.HostNotFound) : failure
            );
        }
    }

    // This runs before the callers get the result, so that a caller that tries again starts a new lookup.
    private void Finish(string host)
    {
        _running.TryRemove(host, out _);
        _threads.Release();
    }
}
