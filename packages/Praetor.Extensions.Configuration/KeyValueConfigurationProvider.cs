using System.Threading.Channels;
using Microsoft.Extensions.Configuration;
using Praetor.Client;

namespace Praetor.Extensions.Configuration;

/// <summary>
/// Replaces all settings with each response, so that deleted keys disappear. A failure leaves them as they are.
/// </summary>
internal sealed class KeyValueConfigurationProvider(SettingsLayout layout, PraetorConfigurationSource source)
    : ConfigurationProvider,
        IDisposable
{
    private static readonly TimeSpan CopyPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan StreamPause = TimeSpan.FromSeconds(5);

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
            Apply(ReadFirstAsync(client).GetAwaiter().GetResult().Value);
#pragma warning restore VSTHRD002
        }
        catch (Exception failure)
        {
            // This includes whatever the application's validation throws.
            var hasCopy = File.Exists(source.CacheFile) && Try(() => Data = LastGoodCopy.Read(source.CacheFile));
            if (!hasCopy && !(source.Optional && failure is PraetorException))
            {
                client.Dispose();
                throw new InvalidOperationException(
                    $"The configuration cannot be loaded from {layout.Description}: {failure.Message}",
                    failure
                );
            }

            Report(failure);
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

    private async Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadFirstAsync(PraetorClient client)
    {
        var timeout = source.LoadTimeout == Timeout.InfiniteTimeSpan ? source.LoadTimeout : source.LoadTimeout / 2;
        try
        {
            return await layout.ReadAsync(client, new() { Timeout = timeout }, default).ConfigureAwait(false);
        }
        catch (PraetorException failure) when (failure.IsTransient || failure.ErrorCode == PraetorErrorCode.Unknown)
        {
            // Without a leader, any server still has the settings. The watch replaces them when a leader is back.
            var stale = new QueryOptions { Timeout = timeout, Consistency = Consistency.Stale };
            return await layout.ReadAsync(client, stale, default).ConfigureAwait(false);
        }
    }

    /// <summary>Writes the cache file in its own task, so that a slow or full disk delays no change.</summary>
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
        while (layout.Prefix is { } prefix)
        {
            try
            {
                await StreamAsync(client, prefix).ConfigureAwait(false);
            }
            catch (PraetorException failure) when (failure.ErrorCode == PraetorErrorCode.UnknownMethod)
            {
                // The cluster has no change stream.
                break;
            }
            catch (PraetorException failure)
            {
                Report(failure);
                await Task.Delay(StreamPause, _stopping.Token).ConfigureAwait(false);
                await PollAsync(client).ConfigureAwait(false);
            }
        }

        var options = new WatchOptions
        {
            // An agent that hangs is noticed only after the wait.
            Query = new() { WaitTime = TimeSpan.FromSeconds(10) },
            ShouldRetry = ReportAndRetry,
        };
        await foreach (var found in client.WatchAsync(layout.ReadAsync, options, _stopping.Token).ConfigureAwait(false))
        {
            Update(found.Value);
        }
    }

    private async Task StreamAsync(PraetorClient client, string prefix)
    {
        var copy = new SortedDictionary<string, KeyValueEntry>(StringComparer.Ordinal);
        var confirmed = 0UL;
        var stream = client.KeyValue.StreamChangesAsync(
            prefix,
            new() { ShouldRetry = it => confirmed > 0 && ReportAndRetry(it) },
            _stopping.Token
        );
        await foreach (var changes in stream.ConfigureAwait(false))
        {
            changes.ApplyTo(copy);
            if (changes.IsReset)
            {
                // A stream shows a lost permission as missing keys, and its server can be behind the settings in use.
                var found = await layout.ReadAsync(client, new(), _stopping.Token).ConfigureAwait(false);
                confirmed = found.Index;
                Update(found.Value);
            }
            else if (changes.Index >= confirmed)
            {
                Update([.. copy.Values]);
            }
        }
    }

    /// <summary>Keeps the settings current if only the stream fails, for example because a proxy blocks it.</summary>
    private async Task PollAsync(PraetorClient client)
    {
        try
        {
            var found = await layout.ReadAsync(client, new(), _stopping.Token).ConfigureAwait(false);
            Try(() => Apply(found.Value));
        }
        catch (PraetorException failure)
        {
            Report(failure);
        }
    }

    private bool ReportAndRetry(PraetorException failure)
    {
        Report(failure);
        return true;
    }

    private void Update(IReadOnlyList<KeyValueEntry> entries)
    {
        if (Try(() => Apply(entries)))
        {
            _lastError = null;
        }
    }

    private Dictionary<string, string?> ParseSettings(IReadOnlyList<KeyValueEntry> entries)
    {
        var settings = layout.Parse(entries);
        // Anyone who may write a key could otherwise have the token, or any file, sent to an address of theirs.
        if (settings.Keys.Where(IsOwnSetting).ToList() is [_, ..] own)
        {
            own.ForEach(it => settings.Remove(it));
            Report(
                new InvalidOperationException($"The settings for Praetor itself in {layout.Description} are ignored.")
            );
        }

        return settings;
    }

    private static bool IsOwnSetting(string key) =>
        key.StartsWith("Praetor:", StringComparison.OrdinalIgnoreCase)
        || key.Equals("ConnectionStrings:praetor", StringComparison.OrdinalIgnoreCase);

    private void Apply(IReadOnlyList<KeyValueEntry> entries)
    {
        // The web UI stores an empty directory as a key that ends with a slash.
        if (entries.All(it => it.Key.EndsWith('/')) && !source.Optional)
        {
            throw new InvalidOperationException(layout.MissingMessage);
        }

        var settings = ParseSettings(entries);
        if (_watching is not null && settings.Count == Data.Count && settings.All(Data.Contains))
        {
            return;
        }

        source.Validate?.Invoke(new ConfigurationBuilder().AddInMemoryCollection(settings).Build());
        Data = new Dictionary<string, string?>(settings, settings.Comparer);
        // The cache file must not get settings that a listener cannot bind. Nor must it get empty settings, which new
        // servers have until a snapshot is restored.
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
