using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Mesh.CA;
using Praetor.Server.Commands;

namespace Praetor.Server.CA.Vault;

/// <summary>
/// The leader task that renews the Vault token while the stored configuration uses the Vault provider.
/// </summary>
internal sealed partial class VaultTokenDuty(
    CAStore store,
    CAProviders providers,
    TimeProvider time,
    ILogger<VaultTokenDuty> logger
)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseMax = TimeSpan.FromHours(1);
    private static readonly Backoff Retries = new(PauseMin, TimeSpan.FromSeconds(30));

    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromMinutes(5));

    /// <summary>
    /// Checks the token after a quarter of its remaining TTL, and whenever the configuration changes. Runs until the
    /// term ends.
    /// </summary>
    public async Task RunAsync(CancellationToken term)
    {
        try
        {
            for (var failures = 0; ; term.ThrowIfCancellationRequested())
            {
                using var watch = store.Watch();
                var result = await CAException.CatchAsync(() => KeepAliveAsync(term));
                failures = result.TryGet(out var pause, out var error) ? 0 : failures + 1;
                if (error is not null && _failures.IsDue(out _))
                {
                    LogFailed(logger, error.Text);
                }

                await store.WaitAsync(watch, failures > 0 ? Retries.After(failures) : pause, term);
            }
        }
        finally
        {
            providers.Forget();
        }
    }

    private async ValueTask<TimeSpan> KeepAliveAsync(CancellationToken term) =>
        store.Read() is { Configuration: { Provider: ProviderSettings.Vault } stored } state
        && providers.Create(state, stored, CommandAuthor.None) is VaultProvider vault
        && await vault.Session.KeepAliveAsync(term) is { } left
            ? TimeSpan.FromTicks(Math.Clamp(left.Ticks / 4, PauseMin.Ticks, PauseMax.Ticks))
            : PauseMax;

    [LoggerMessage(LogLevel.Warning, "could not renew the token for Vault, will retry: error={Error}")]
    private static partial void LogFailed(ILogger logger, string error);
}
