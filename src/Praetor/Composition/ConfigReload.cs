using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Agent.AutoConfig;
using Praetor.Configuration;
using Praetor.Platform.Files;
using Praetor.Platform.Network;
using Praetor.Platform.Tls;

namespace Praetor.Composition;

/// <summary>
/// Reloads the configuration on SIGHUP or an HTTP request, and applies the settings that need no restart. An invalid
/// configuration changes nothing.
/// </summary>
/// <param name="source">Reads the files and flags.</param>
/// <param name="enrollment">Provides the values from <c>auto_config</c>. Null if the agent does not enroll.</param>
/// <param name="agent">Receives the reloaded services, checks and agent settings.</param>
/// <param name="certificates">Receives the reloaded certificates and TLS settings.</param>
/// <param name="apply">
/// Passes the new configuration to the other components, after all validation has succeeded.
/// </param>
/// <param name="logger">Logs the errors of reloads that no HTTP client has requested.</param>
internal sealed partial class ConfigReload(
    ConfigSource source,
    Enrollment? enrollment,
    LocalAgent agent,
    AgentCertificates certificates,
    Action<AgentConfig> apply,
    ILogger<ConfigReload> logger
) : IDisposable
{
    // A change is loaded once two polls see the same files, which takes at most two seconds.
    private static readonly TimeSpan ChangesInterval = TimeSpan.FromSeconds(1);

    // Serializes reloads, so that the files that were read last take effect last.
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Reloads the configuration for each request, until the token is cancelled.</summary>
    public async Task RunAsync(ChannelReader<bool> requests, CancellationToken stopping)
    {
        while (await requests.WaitToReadAsync(stopping))
        {
            requests.TryRead(out _);
            await ReloadAndLogAsync(isAutomatic: false, stopping);
        }
    }

    /// <summary>Implements <c>auto_reload_config</c>, which reloads whenever the configuration files change.</summary>
    public async Task RunOnChangesAsync(FileChanges changes, CancellationToken stopping)
    {
        while (true)
        {
            await Task.Delay(ChangesInterval, TimeProvider.System, stopping);
            if (changes.HaveSettled())
            {
                await ReloadAndLogAsync(isAutomatic: true, stopping);
            }
        }
    }

    /// <summary>Reads the configuration again, and applies the keys that can be reloaded.</summary>
    /// <returns>The error text, or null if the new configuration is in effect.</returns>
    public ValueTask<string?> ReloadAsync(CancellationToken cancellationToken) =>
        ReloadInTurnAsync(isAutomatic: false, cancellationToken);

    public void Dispose() => _turn.Dispose();

    private async ValueTask<string?> ReloadInTurnAsync(bool isAutomatic, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            return await LoadAndApplyAsync(isAutomatic, cancellationToken);
        }
        finally
        {
            _turn.Release();
        }
    }

    private async ValueTask<string?> LoadAndApplyAsync(bool isAutomatic, CancellationToken cancellationToken)
    {
        LogReloading(logger);
        var outcome = source.Load(enrollment?.Values);
        if (outcome.Config is not { } loaded)
        {
            return outcome.ErrorText;
        }

        outcome = AgentConfigLoader.Reloaded(agent.Config, loaded, new MachineNetwork(), isAutomatic);
        if (outcome.Config is not { } config)
        {
            return outcome.ErrorText;
        }

        if (Unsupported.Validate(loaded) is { } unsupported)
        {
            return unsupported;
        }

        TlsProfiles tls;
        try
        {
            tls = certificates.Load(config.Tls);
        }
        catch (TlsFileException unusable)
        {
            return unusable.Message;
        }

        foreach (var warning in config.Warnings.Except(agent.Config.Warnings, StringComparer.Ordinal))
        {
            LogNewWarning(logger, warning);
        }

        var notApplied = ConfigDifference.Between(config, loaded);
        foreach (var key in notApplied.RestartKeys)
        {
            LogNeedsRestart(logger, key);
        }

        foreach (var key in notApplied.ReloadedKeys)
        {
            LogNeedsReload(logger, key);
        }

        if (await agent.ReloadAsync(config, cancellationToken) is { } fault)
        {
            return fault.Text;
        }

        certificates.Use(tls);
        apply(config);
        source.Applied(config);
        return null;
    }

    private async ValueTask ReloadAndLogAsync(bool isAutomatic, CancellationToken stopping)
    {
        if (await ReloadInTurnAsync(isAutomatic, stopping) is { } fault)
        {
            LogNotReloaded(logger, fault);
        }
    }

    [LoggerMessage(LogLevel.Information, "Reloading configuration...")]
    private static partial void LogReloading(ILogger logger);

    [LoggerMessage(LogLevel.Error, "Reload failed, the old configuration stays in effect: error={Fault}")]
    private static partial void LogNotReloaded(ILogger logger, string fault);

    [LoggerMessage(LogLevel.Warning, "A changed setting takes effect only after a restart: key={Key}")]
    private static partial void LogNeedsRestart(ILogger logger, string key);

    [LoggerMessage(LogLevel.Warning, "{Warning}")]
    private static partial void LogNewWarning(ILogger logger, string warning);

    [LoggerMessage(
        LogLevel.Warning,
        "An automatic reload does not change the verification of TLS. To apply the changed setting, run praetor reload: key={Key}"
    )]
    private static partial void LogNeedsReload(ILogger logger, string key);
}
