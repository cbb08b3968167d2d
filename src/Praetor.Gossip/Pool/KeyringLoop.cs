using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Writes changed keys to disk in a separate loop, and gives the result to the core, which then responds to the query.
/// If the pool's loop waited for a slow disk, the member would miss its pings, and its locks would be released.
/// </summary>
internal sealed partial class KeyringLoop(PoolOptions options, PoolInbox inbox, ILogger logger)
{
    // A key rotation makes three changes. If the disk is this far behind, further queries get no response. Their keys
    // are still written, because each write takes the newest keys.
    private const int WaitingMax = 64;

    private readonly Channel<QueryTicket> _changes = Channel.CreateBounded<QueryTicket>(WaitingMax);

    /// <summary>Adds the query that has changed the keys. Never waits.</summary>
    public void Add(QueryTicket query) => _changes.Writer.TryWrite(query);

    public async Task RunAsync(CancellationToken stopping)
    {
        while (await _changes.Reader.WaitToReadAsync(stopping) && _changes.Reader.TryRead(out var query))
        {
            var result = new SerfInput.KeysKept(query, await WriteAsync());
            var done = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
            await inbox.AddAsync(new PoolInput.Request(result, done), stopping);
        }
    }

    /// <summary>Returns the error text, or null.</summary>
    private async ValueTask<string?> WriteAsync()
    {
        if (options.KeepKeys is not { } keep)
        {
            return null;
        }

        try
        {
            await keep(options.Layers.Keyring!.Keys); // Only a ring has keys that change.
            return null;
        }
        catch (StorageException failure)
        {
            LogKeysNotKept(logger, options.Pool, failure.Message);
            return failure.Message;
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "serf: {Pool}: the keyring file cannot be written: {Reason}. The keyring request failed, "
            + "and the change will be lost when this agent restarts. Repair the disk and repeat the request"
    )]
    private static partial void LogKeysNotKept(ILogger logger, string pool, string reason);
}
