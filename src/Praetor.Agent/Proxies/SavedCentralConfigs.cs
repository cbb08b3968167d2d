using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Storage;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Services;

namespace Praetor.Agent.Proxies;

/// <summary>
/// Keeps the central configuration of each proxy across restarts. Envoy reads its bootstrap only once, and often before
/// the agent has reached a server. After <see cref="Restore"/>, only <see cref="ProxyConfigLoop"/> calls it.
/// </summary>
internal sealed partial class SavedCentralConfigs(DefinitionFiles files, ILogger logger)
{
    private readonly SortedList<string, ServiceConfigResponse> _saved = new(StringComparer.Ordinal);

    /// <summary>The IDs of the proxies that have saved settings.</summary>
    public IEnumerable<string> Ids => _saved.Keys;

    /// <summary>
    /// Merges the saved settings into the proxies. The proxies still await the servers' response, so that old settings
    /// reach neither the catalog nor xDS.
    /// </summary>
    public void Restore(LocalState local) =>
        Attempt(() =>
        {
            foreach (var file in files.ReadCentralConfigs())
            {
                var central = _saved[file.ServiceID] = file.Defaults ?? ServiceConfigResponse.Empty;
                local.Change(view =>
                    view.Service(file.ServiceID) is { RegisteredProxy: { } registered } entry
                        ? view.With(
                            entry with
                            {
                                Service = entry.Service with { Proxy = CentralConfig.Merge(registered, central) },
                            }
                        )
                        : view
                );
            }
        });

    /// <summary>Saves the settings of a proxy if they have changed.</summary>
    public void Save(string id, ServiceConfigResponse central) =>
        Attempt(() =>
        {
            if (_saved.GetValueOrDefault(id) is not { } before || !AreSame(before, central))
            {
                files.Save(new PersistedCentralConfig { ServiceID = id, Defaults = central });
            }

            _saved[id] = central;
        });

    // A write of any config entry raises the index, and must not rewrite the files of all proxies.
    private static bool AreSame(ServiceConfigResponse before, ServiceConfigResponse now) =>
        ReferenceEquals(before, now)
        || before.SameContent(now with { Index = before.Index, LastContact = before.LastContact });

    /// <summary>Deletes the settings of a proxy that is no longer registered.</summary>
    public void Delete(string id) =>
        Attempt(() =>
        {
            if (_saved.ContainsKey(id))
            {
                files.DeleteCentralConfig(id);
                _saved.Remove(id);
            }
        });

    private void Attempt(Action useDisk)
    {
        try
        {
            useDisk();
        }
        catch (StorageException broken)
        {
            // The files are only a cache, so the proxies keep working on a full disk.
            LogFailed(logger, broken.Message);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The agent cannot keep the central configuration of its proxies for a restart. Check its disk: error={Fault}"
    )]
    private static partial void LogFailed(ILogger logger, string fault);
}
