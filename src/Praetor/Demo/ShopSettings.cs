using System.Globalization;
using System.Text;
using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;
using Praetor.RestClient;

namespace Praetor.Demo;

/// <summary>
/// Watches the shop's settings in the KV store. The key <c>shop/SERVICE/delay-ms</c> sets how long a service works on
/// a request, so an edit in the web UI shows in the service's latency. Thread-safe.
/// </summary>
internal sealed class ShopSettings(ApiClient client, TimeProvider time)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private volatile IReadOnlyList<DirEntry> _entries = [];

    /// <exception cref="ApiException">The cluster has rejected a write.</exception>
    public async Task WriteDefaultsAsync(CancellationToken cancellationToken)
    {
        foreach (var (service, milliseconds) in new[] { ("catalog", "10"), ("checkout", "5"), ("payments", "20") })
        {
            var entry = new DirEntry { Key = GetKey(service), Value = Encoding.UTF8.GetBytes(milliseconds) };
            await client.Kv.PutAsync(entry, cancellationToken);
        }
    }

    public async Task WatchAsync(CancellationToken stopping)
    {
        var index = 0UL;
        while (true)
        {
            try
            {
                var options = new ReadOptions { WaitIndex = index };
                (_entries, index) = await client.Kv.ListAsync("shop/", options, stopping);
            }
            catch (ApiException)
            {
                // A read can fail during an election. The shop keeps its settings until the next read.
                await Task.Delay(RetryPause, time, stopping);
            }
        }
    }

    /// <summary>Varies the delay by half in both directions. Without a valid setting, there is no delay.</summary>
    public TimeSpan ChooseDelay(ShopInstance instance)
    {
        var key = GetKey(instance.Service);
        var text = Encoding.UTF8.GetString(_entries.FirstOrDefault(it => it.Key == key)?.Value ?? []);
        return ushort.TryParse(text, CultureInfo.InvariantCulture, out var milliseconds)
            ? TimeSpan.FromMilliseconds(milliseconds * (0.5 + Random.Shared.NextDouble()))
            : TimeSpan.Zero;
    }

    private static ByteString GetKey(string service) => $"shop/{service}/delay-ms";
}
