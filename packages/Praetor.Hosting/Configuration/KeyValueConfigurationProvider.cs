using Microsoft.Extensions.Configuration;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>Replaces all settings with each answer, so that deleted keys disappear. A failure leaves them as they are.</summary>
internal sealed class KeyValueConfigurationProvider(string prefix, PraetorConfigurationSource source)
    : ConfigurationProvider,
        IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private Task? _watching;
    private string? _lastError;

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
            Apply(
                client
                    .KeyValue.ListAsync(prefix, new() { Timeout = source.LoadTimeout })
                    .GetAwaiter()
                    .GetResult()
                    .Value,
                isFirst: true
            );
#pragma warning restore VSTHRD002
        }
        catch (PraetorException failure)
        {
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
    }

    public void Dispose() => _stopping.Cancel();

    private async Task WatchAsync(PraetorClient client)
    {
        using var owned = client;
        var options = new WatchOptions
        {
            ShouldRetry = failure =>
            {
                Report(failure);
                return true;
            },
        };
        await foreach (var found in client.WatchPrefixAsync(prefix, options, _stopping.Token).ConfigureAwait(false))
        {
            _lastError = null;
            Apply(found.Value, isFirst: false);
        }
    }

    private void Apply(IReadOnlyList<KeyValueEntry> entries, bool isFirst)
    {
        var settings = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        // The console stores a folder as a key that ends with a slash.
        foreach (var entry in entries.Where(it => !it.Key.EndsWith('/')))
        {
            settings[entry.Key[prefix.Length..].Replace('/', ':')] = entry.GetString();
        }

        if (!isFirst && settings.Count == Data.Count && settings.All(Data.Contains))
        {
            return;
        }

        Data = settings;
        // A listener throws if a value cannot be bound to its option. Such settings are no good copy.
        if (Try(OnReload) && source.CacheFile is { } path)
        {
            Try(() => LastGoodCopy.Write(path, settings));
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
