using System.Net;
using System.Net.Sockets;

namespace Praetor.Sockets;

/// <summary>
/// Tries the addresses of a host as in RFC 8305 (Happy Eyeballs), so that an address that drops packets does not use up
/// the caller's timeout.
/// </summary>
internal static class AddressRace
{
    /// <summary>The delay between attempts that RFC 8305 recommends in section 5.</summary>
    public static readonly TimeSpan AttemptDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>Alternates between the families, and keeps the order within each family (section 4).</summary>
    public static IPAddress[] Interleave(IEnumerable<IPAddress> addresses, AddressFamily first) =>
        [
            .. addresses
                .GroupBy(static it => it.AddressFamily)
                .SelectMany(static family => family.Index())
                .OrderBy(it => (it.Index, it.Item.AddressFamily != first))
                .Select(static it => it.Item),
        ];

    /// <summary>
    /// Starts the next attempt when an attempt has failed or the delay has passed. Earlier attempts continue. The first
    /// connection wins, and all other connections are closed.
    /// </summary>
    /// <exception cref="SocketException">All attempts have failed. This is the error of the first address.</exception>
    public static async Task<Socket> RunAsync(
        IReadOnlyList<IPAddress> addresses,
        Func<IPAddress, CancellationToken, Task<Socket>> connect,
        TimeSpan delay,
        CancellationToken cancellationToken
    )
    {
        using var race = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var first = connect(addresses[0], race.Token);
        List<Task<Socket>> running = [first];
        try
        {
            for (var next = 1; running.Count > 0; next++)
            {
                var hasNext = next < addresses.Count;
                var timer = Task.Delay(hasNext ? delay : Timeout.InfiniteTimeSpan, race.Token);
                await Task.WhenAny(running.Append(timer));
                cancellationToken.ThrowIfCancellationRequested();
                if (running.Find(static it => it.IsCompletedSuccessfully) is { } winner)
                {
                    running.Remove(winner);
                    return await winner;
                }

                running.RemoveAll(static it => it.IsFaulted);
                if (hasNext)
                {
                    running.Add(connect(addresses[next], race.Token));
                }
            }

            return await first;
        }
        finally
        {
            race.Cancel();
            await Task.WhenAll(running.Select(CloseAsync));
        }
    }

    private static async Task CloseAsync(Task<Socket> loser)
    {
        try
        {
            (await loser).Dispose();
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            // An attempt that fails closes its own socket.
        }
    }
}
