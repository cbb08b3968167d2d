using System.Threading.Channels;
using Microsoft.Extensions.Configuration;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Replaces all settings with each answer, so that deleted keys disappear. A failure leaves them as they are.
/// </summary>
internal sealed class KeyValueConfigurationProvider(string prefix, PraetorConfigurationSource source)
    : ConfigurationProvider,
        IDisposable
{
    private static readonly TimeSpan CopyPause = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _stopping = new();
    private readonly Channel<Dictionary<string, string?>> _copies = Channel.CreateBounded<Dictionary<string, string?>>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private Task _copying = Task.CompletedTask;
    private Task? _watching;
    private volatile string? _lastError;

    public override void Load()
    {
        if (_watching is not null)
        {
            return;
        }

        var client = new PraetorClient(source.Client);
        try
        {
#pragma warning disable VSTHRD002 // Configuration has no asynchronous load, and the client needs no SynchronizationContext.
            Apply(ReadAsync(client, new() { Timeout = source.LoadTimeout }, default).GetAwaiter().GetResult().Value);
#pragma warning restore VSTHRD002
        }
        catch (Exception failure)
        {
            // Also whatever the application's validation throws.
            Report(failure);
            var hasCopy = File.Exists(source.CacheFile) && Try(() => Data = LastGoodCopy.Read(source.CacheFile));
            if (!hasCopy && !source.Optional)
            {
                client.Dispose();
                throw new InvalidOperationException(
                    $"The configuration below {prefix} cannot be loaded: {failure.Message}",
                    failure
                );
            }
        }

        _watching = WatchAsync(client);
        if (source.CacheFile is { } path)
        {
            _copying = Task.Run(() => CopyAsync(path));
        }
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _copies.Writer.TryComplete();
#pragma warning disable VSTHRD002 // A short-lived process must leave its copy too, and configuration has no asynchronous disposal.
        _copying.Wait(source.LoadTimeout);
#pragma warning restore VSTHRD002
    }

    private async Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        IPraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    )
    {
        var found = await client.KeyValue.ListAsync(prefix, query, cancellationToken).ConfigureAwait(false);
        if (found.Value.Count > 0 && !found.IsFilteredByAcls)
        {
            return found;
        }

        // A list leaves out what the token may not read, but the read of one key is denied.
        var now = new QueryOptions { Timeout = query.Timeout };
        await client.KeyValue.GetAsync(prefix, now, cancellationToken).ConfigureAwait(false);
        // The right may be newer than the first list.
        return await client.KeyValue.ListAsync(prefix, now, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Apart from the watch, so that a slow or full disk delays neither the start nor a change.</summary>
    private async Task CopyAsync(string path)
    {
        await foreach (var settings in _copies.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            while (
                !Try(() => LastGoodCopy.Write(path, settings))
                && _copies.Reader.Count == 0
                && !_stopping.IsCancellationRequested
            )
            {
                await Task.Delay(CopyPause, _stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task WatchAsync(PraetorClient client)
    {
        using var owned = client;
        var options = new WatchOptions
        {
            // An agent that hangs is noticed only after the wait.
            Query = new() { WaitTime = TimeSpan.FromSeconds(10) },
            ShouldRetry = failure =>
            {
                Report(failure);
                return true;
            },
        };
        await foreach (var found in client.WatchAsync(ReadAsync, options, _stopping.Token).ConfigureAwait(false))
        {
            if (Try(() => Apply(found.Value)))
            {
                _lastError = null;
            }
        }
    }

    private Dictionary<string, string?> SettingsOf(IReadOnlyList<KeyValueEntry> entries)
    {
        var settings = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        // The console stores a folder as a key that ends with a slash.
        foreach (var entry in entries.Where(it => !it.Key.EndsWith('/')))
        {
            // Rights tell Db/Host from db/Host and Db:Host, so none may override another.
            if (!settings.TryAdd(entry.Key[prefix.Length..].Replace('/', ':'), entry.GetString().TrimStart('\uFEFF')))
            {
                throw new InvalidOperationException($"The key {entry.Key} names the same setting as another.");
            }
        }

        // Anyone who may write a key could otherwise have the token, or any file, sent to an address of theirs.
        if (settings.Keys.Where(ClientConfiguration.IsOwnSetting).ToList() is [_, ..] own)
        {
            own.ForEach(it => settings.Remove(it));
            Report(
                new InvalidOperationException($"The keys below {prefix} that configure Praetor itself are ignored.")
            );
        }

        return settings;
    }

    private void Apply(IReadOnlyList<KeyValueEntry> entries)
    {
        if (entries.Count == 0 && !source.Optional)
        {
            throw new InvalidOperationException($"There are no keys below {prefix}.");
        }

        var settings = SettingsOf(entries);
        if (_watching is not null && settings.Count == Data.Count && settings.All(Data.Contains))
        {
            return;
        }

        source.Validate?.Invoke(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
        Data = new Dictionary<string, string?>(settings, settings.Comparer);
        // A listener throws if a value cannot be bound, and new servers are empty until a restore. Neither is a good
        // copy.
        if (Try(OnReload) && settings.Count > 0)
        {
            _copies.Writer.TryWrite(settings);
        }
    }

    private bool Try(Action step)
    {
        try
        {
            step();
            return true;
        }
        catch (Exception failure)
        {
            // Neither the file nor the application's code may end the watch.
            Report(failure);
            return false;
        }
    }

    private void Report(Exception failure)
    {
        if (failure.Message != _lastError)
        {
            _lastError = failure.Message;
            try
            {
                source.OnError(failure);
            }
            catch (Exception)
            {
                // There is no other place to report to, and the watch must continue.
            }
        }
    }
}
