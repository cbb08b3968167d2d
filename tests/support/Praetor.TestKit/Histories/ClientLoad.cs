namespace Praetor.TestKit.Histories;

/// <summary>
/// Clients that read, write and lock the same few keys at the same time, each through any of the servers.
/// </summary>
/// <param name="servers">The servers.</param>
/// <param name="clients">How many clients there are.</param>
/// <param name="seed">What the clients choose follows from it.</param>
public sealed class ClientLoad(IReadOnlyList<IKvServer> servers, int clients, int seed)
{
    /// <summary>How often the last reader asks for a key while nothing is wrong any more.</summary>
    private const int AttemptsMax = 100;

    /// <summary>
    /// After so many operations the clients go on to fresh keys, which bounds what is checked together.
    /// </summary>
    private const int OperationsOfKeys = 1000;

    private int _begun;

    public History History { get; } = new();

    /// <summary>Runs all clients until stopping.</summary>
    public Task RunAsync(CancellationToken stopping) =>
        Task.WhenAll(Enumerable.Range(0, clients).Select(client => RunAsync(client, stopping)));

    /// <summary>Reads every key that was used, through any server: what was acknowledged must be there.</summary>
    public async Task ReadAllAsync()
    {
        var client = new RecordingClient("last reader", History);
        var keys = History.Operations.Select(static operation => operation.Key).Distinct().ToList();
        for (var at = 0; at < keys.Count; at++)
        {
            var attempts = 1;
            while (await client.ReadAsync(servers[(at + attempts) % servers.Count], keys[at]) is null)
            {
                if (++attempts > AttemptsMax)
                {
                    throw new TimeoutException($"{keys[at]} cannot be read");
                }
            }
        }
    }

    private async Task RunAsync(int number, CancellationToken stopping)
    {
        var random = new Random((seed * clients) + number);
        var locker = new Locker();
        var server = number % servers.Count;
        for (var at = 0; !stopping.IsCancellationRequested; at++)
        {
            // Rarely another one: clients of a server that does not respond wait, and must not all come to do so.
            server = random.Next(10) == 0 ? random.Next(servers.Count) : server;
            var client = new RecordingClient($"c{number} via s{server}", History);
            var group = Interlocked.Increment(ref _begun) / OperationsOfKeys;
            var value = $"c{number}-{at}";
            await (
                random.Next(3) == 0
                    ? locker.UseAsync(random, client, servers[server], $"lock/{group}", value)
                    : UseRegisterAsync(random, client, servers[server], $"register/{group}/{random.Next(3)}", value)
            );
        }
    }

    private static async Task UseRegisterAsync(
        Random random,
        RecordingClient client,
        IKvServer server,
        string key,
        string value
    )
    {
        switch (random.Next(8))
        {
            case 0:
                await client.DeleteAsync(server, key);
                break;
            case 1 or 2 or 3:
                await client.PutAsync(server, key, value);
                break;
            default:
                if (await client.ReadAsync(server, key) is { } seen && random.Next(2) == 0)
                {
                    await client.CompareAndSetAsync(server, key, seen, value);
                }

                break;
        }
    }

    /// <summary>A client's use of locks: a session for each key, destroyed now and then.</summary>
    private sealed class Locker
    {
        private string _key = "";
        private string? _session;

        public async Task UseAsync(Random random, RecordingClient client, IKvServer server, string key, string value)
        {
            if (_session is null || _key != key)
            {
                (_key, _session) = (key, await server.CreateSessionAsync());
            }

            if (_session is not { } session)
            {
                return;
            }

            switch (random.Next(6))
            {
                case 0:
                    _session = null;
                    await client.DestroySessionAsync(server, key, session);
                    break;
                case 1:
                    await client.ReadAsync(server, key);
                    break;
                case 2 or 3:
                    await client.ReleaseAsync(server, key, session, value);
                    break;
                default:
                    await client.AcquireAsync(server, key, session, value);
                    break;
            }
        }
    }
}
