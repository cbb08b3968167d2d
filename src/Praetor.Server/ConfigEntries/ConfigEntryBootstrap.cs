using Microsoft.Extensions.Logging;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// The leader task that writes the missing config entries of <c>config_entries.bootstrap</c>. It runs after each
/// election, reload and snapshot restore, so a deleted config entry stays deleted until then.
/// </summary>
internal sealed partial class ConfigEntryBootstrap(
    StateStore store,
    Proposals proposals,
    ConfigEntryWrites writes,
    ServerSettings settings,
    ILogger<ConfigEntryBootstrap> logger
)
{
    private volatile IReadOnlyList<ConfigEntry> _entries = settings.BootstrapEntries;
    private IReadOnlyList<ConfigEntry>? _begun;
    private IReadOnlyList<ConfigEntry> _pending = [];
    private long _epoch;

    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync, reset: () => _begun = null);

    /// <summary>Replaces the config entries after a reload. Thread-safe.</summary>
    public void Replace(IReadOnlyList<ConfigEntry> entries) => _entries = entries;

    /// <summary>Writes the missing config entries. The next round retries those that have failed.</summary>
    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        var entries = _entries;
        var view = store.View();
        if (!ReferenceEquals(_begun, entries) || _epoch != view.Version.Epoch)
        {
            _begun = entries;
            _epoch = view.Version.Epoch;
            _pending = settings.IsPrimary ? entries : [];
        }

        // One rejected entry must not hold back the later entries, which it may depend on, or which may deny traffic.
        List<ConfigEntry> failed = [];
        foreach (var entry in _pending.Where(it => view.ConfigEntry(null, it.Kind, it.Name).Value is null))
        {
            var result =
                EntryLimits.ValidateChainSize(store.View().EntrySet(null).Value, entry)
                ?? writes.ValidateRendering(entry)
                ?? await proposals.ProposeConditionalAsync(
                    MessageType.ConfigEntry,
                    // Use check-and-set, in case a client has created the config entry meanwhile.
                    new ConfigEntryRequest(entry, ConfigEntryOp.UpsertCas, settings.Datacenter),
                    CommandAuthor.None,
                    cancellationToken
                );
            if (result.Error is { } error)
            {
                LogNotWritten(logger, entry.Kind, entry.Name, error.Text);
                failed.Add(entry);
            }
        }

        _pending = failed;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "could not write an entry of config_entries.bootstrap, will retry: kind={Kind} name={Name} error={Error}"
    )]
    private static partial void LogNotWritten(ILogger logger, string kind, string name, string error);
}
