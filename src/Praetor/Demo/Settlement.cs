using System.Text;
using System.Text.Json.Nodes;
using Praetor.RestClient;
using Praetor.RestClient.Locks;

namespace Praetor.Demo;

/// <summary>
/// The job of <c>payments</c> that only one instance may run: it settles the payments once a minute. The instances
/// compete for a lock, and a broken instance gives the lock up.
/// </summary>
internal sealed class Settlement(ShopInstance instance, Shop shop, ApiClient client, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    public async Task RunAsync(CancellationToken stopping)
    {
        // The breakable instance gets the lock first, so that breaking it moves the lock.
        await Task.Delay(instance.Id == ShopInstance.Breakable ? TimeSpan.Zero : 4 * Pause, time, stopping);
        while (true)
        {
            try
            {
                await (shop.IsFailing(instance) ? Task.CompletedTask : CompeteAsync(stopping));
            }
            catch (ApiException)
            {
                // A request can fail during an election, or after a user has edited the lock's key. Compete again.
            }

            await Task.Delay(Pause, time, stopping);
        }
    }

    private async Task CompeteAsync(CancellationToken stopping)
    {
        var settings = new LockSettings
        {
            SessionName = $"Settlement by {instance.Id}",
            LockDelay = TimeSpan.FromSeconds(1),
            MonitorRetries = 10,
        };
        await using var held = new ExclusiveLock(client, "shop/payments/settlement-lock", settings, time)
        {
            FirstValue = Encoding.UTF8.GetBytes(instance.Id),
        };
        await held.AcquireAsync(stopping, stopping);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var lost = held.WaitUntilLostAsync(over.Token);
        try
        {
            await SettleUntilAsync(lost, stopping);
        }
        finally
        {
            over.Cancel();
            await Task.WhenAny(lost);
        }

        await held.ReleaseAsync();
    }

    private async Task SettleUntilAsync(Task lost, CancellationToken stopping)
    {
        long? settledAt = null;
        while (!lost.IsCompleted && !shop.IsFailing(instance))
        {
            if (settledAt is not { } last || time.GetElapsedTime(last) >= Interval)
            {
                settledAt = time.GetTimestamp();
                var record = new JsonObject
                {
                    ["settledBy"] = instance.Id,
                    ["recentPayments"] = shop.Calls.Count(static it => it is { Service: "payments", Status: 200 }),
                };
                await client.Kv.PutAsync(
                    new()
                    {
                        Key = "shop/payments/last-settlement",
                        Value = Encoding.UTF8.GetBytes(record.ToJsonString()),
                    },
                    stopping
                );
            }

            await Task.Delay(Pause, time, stopping);
        }
    }
}
