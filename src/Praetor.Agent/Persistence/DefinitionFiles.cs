using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Services;

namespace Praetor.Agent.Persistence;

/// <summary>
/// Persists the services and checks that clients registered, in the same files as Consul, so that they survive a
/// restart. Only the registrar calls it, except for the central configurations, which belong to the proxies' loop.
/// </summary>
/// <remarks>
/// A <see cref="FileBatch"/> replaces each file atomically. The last report of a TTL check is written without fsync. A
/// crash costs only that report, because an empty file is ignored.
/// </remarks>
internal sealed partial class DefinitionFiles(IDisk disk, ILogger<DefinitionFiles> logger)
{
    private const string ServiceDirectory = "services";
    private const string CheckDirectory = "checks";
    private const string StateDirectory = "checks/state";
    private const string ConfigDirectory = "services/configs";
    private const int Md5NameLength = 32;

    // A definition is limited by the API's maximum body size.
    private const int FileLengthMax = 4 * 1024 * 1024 + 64 * 1024;

    /// <summary>Creates the directories for the definitions if they do not exist.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void Open()
    {
        disk.CreateDirectory(ServiceDirectory);
        disk.CreateDirectory(CheckDirectory);
        disk.CreateDirectory(StateDirectory);
        disk.SyncDirectory(CheckDirectory);
        disk.SyncDirectory("");
        RenameOldFiles<PersistedService>(ServiceDirectory, static it => it.Service?.ID);
        RenameOldFiles<PersistedCheck>(CheckDirectory, static it => it.Check?.CheckID);
        RenameOldFiles<PersistedCheckState>(StateDirectory, static it => it.CheckID);
    }

    /// <summary>Consul before 1.10.4 named each file by an MD5 hash, under which it would never be deleted.</summary>
    private void RenameOldFiles<T>(string directory, Func<T, string?> getId)
        where T : class, IJsonRecord<T>
    {
        foreach (var name in disk.List(directory).Where(static name => name.Length == Md5NameLength))
        {
            var old = $"{directory}/{name}";
            if (TryRead<T>(old) is not { } record || getId(record) is not { } id)
            {
                continue;
            }

            if (disk.FileExists(GetPath(directory, id)))
            {
                disk.Delete(old);
            }
            else
            {
                disk.Rename(old, GetPath(directory, id));
            }

            disk.SyncDirectory(directory);
        }
    }

    /// <summary>Reads the saved central configurations. Call it before saving one.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public IEnumerable<PersistedCentralConfig> ReadCentralConfigs()
    {
        disk.CreateDirectory(ConfigDirectory);
        RenameOldFiles<PersistedCentralConfig>(ConfigDirectory, static it => it.ServiceID);
        return ReadAll<PersistedCentralConfig>(ConfigDirectory);
    }

    /// <summary>The persisted services, ordered by file name.</summary>
    public IEnumerable<PersistedService> Services() => ReadAll<PersistedService>(ServiceDirectory);

    /// <summary>The persisted checks, ordered by file name.</summary>
    public IEnumerable<PersistedCheck> Checks() => ReadAll<PersistedCheck>(CheckDirectory);

    /// <summary>The last report of a check; null if there is none.</summary>
    public PersistedCheckState? State(string checkId) =>
        TryRead<PersistedCheckState>(GetPath(StateDirectory, checkId)) is { } state && state.CheckID == checkId
            ? state
            : null;

    /// <summary>Durably persists the entries that were registered through the API.</summary>
    /// <remarks>
    /// The services are written last. A crash then leaves checks without a service, which the next start deletes. In
    /// the other order, it could leave a service that passes because it has no checks.
    /// </remarks>
    /// <exception cref="StorageException">The disk fails, and none is persisted.</exception>
    public ValueTask SaveAsync(IEnumerable<ServiceEntry> services, IEnumerable<CheckEntry> checks) =>
        new FileBatch(disk, FileLengthMax, logger).CommitAsync(
            checks
                .Where(static it => it.Source == EntrySource.Api)
                .Select(BuildFile)
                .Concat(services.Where(static it => it.Source == EntrySource.Api).Select(BuildFile))
        );

    /// <summary>Persists the last report of a check; a crash may lose it.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void Save(PersistedCheckState state) =>
        SaveWithoutSync(GetPath(StateDirectory, state.CheckID), GoJson.Encode(state, GoJson.Compact));

    /// <summary>Persists the central configuration of a proxy; a crash may lose it.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void Save(PersistedCentralConfig config) =>
        SaveWithoutSync(GetPath(ConfigDirectory, config.ServiceID), GoJson.Encode(config, GoJson.Compact));

    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteCentralConfig(string id) => disk.Delete(GetPath(ConfigDirectory, id));

    private void SaveWithoutSync(string path, byte[] content)
    {
        // Most reports of a TTL check change only the expiry. A new file would double the cost of such a request.
        if (disk.TryOverwrite(path, content))
        {
            return;
        }

        using (var file = ReplacedFile.CreateTemporary(disk, path))
        {
            file.Append(content);
        }

        disk.Rename(ReplacedFile.GetTemporaryPath(path), path);
    }

    /// <summary>Deletes a service's file.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteService(string id) => Delete(ServiceDirectory, id);

    /// <summary>Deletes a check's file and its last report.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteCheck(string id)
    {
        Delete(CheckDirectory, id);
        DeleteState(id);
    }

    /// <summary>Deletes a check's file, and keeps its last report for the check that replaces it.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteCheckDefinition(string id) => Delete(CheckDirectory, id);

    /// <summary>Deletes the last report of a check.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteState(string id) => disk.Delete(GetPath(StateDirectory, id));

    private static string GetPath(string directory, string id) =>
        $"{directory}/{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)))}";

    private void Delete(string directory, string id)
    {
        var path = GetPath(directory, id);
        if (disk.FileExists(path))
        {
            disk.Delete(path);
            disk.SyncDirectory(directory);
        }
    }

    private static (string Path, byte[] Content) BuildFile(ServiceEntry entry)
    {
        var service = new PersistedService
        {
            Token = entry.Token,
            Service = entry.Service,
            Source = "remote",
            LocallyRegisteredAsSidecar = entry.Service.LocallyRegisteredAsSidecar,
        };
        return (GetPath(ServiceDirectory, entry.Service.ID), GoJson.Encode(service, GoJson.Compact));
    }

    private static (string Path, byte[] Content) BuildFile(CheckEntry entry)
    {
        var check = new PersistedCheck
        {
            Check = entry.Check,
            ChkType = entry.Type,
            Token = entry.Token,
            Source = "remote",
        };
        return (GetPath(CheckDirectory, entry.Check.CheckID), GoJson.Encode(check, GoJson.Compact));
    }

    private IEnumerable<T> ReadAll<T>(string directory)
        where T : class, IJsonRecord<T>
    {
        foreach (var name in disk.List(directory))
        {
            var path = $"{directory}/{name}";
            if (name.EndsWith(ReplacedFile.TemporarySuffix, StringComparison.Ordinal))
            {
                // A crash before the rename left this file, so the registration was never acknowledged.
                disk.Delete(path);
            }
            else if (TryRead<T>(path) is { } record)
            {
                yield return record;
            }
        }
    }

    private T? TryRead<T>(string path)
        where T : class, IJsonRecord<T>
    {
        // The path may be a subdirectory, such as services/configs.
        if (!disk.FileExists(path))
        {
            return null;
        }

        if (FileBatch.Read(disk, path, FileLengthMax) is not { } bytes)
        {
            LogUnreadable(logger, path, "the file is too large to be a definition");
            return null;
        }

        try
        {
            return GoJson.Decode<T>(bytes);
        }
        catch (JsonFormatException bad)
        {
            // One damaged file must not prevent the other registrations.
            LogUnreadable(logger, path, bad.Message);
            return null;
        }
    }

    [LoggerMessage(LogLevel.Error, "Failed to read a persisted definition; it is skipped: file={File} error={Fault}")]
    private static partial void LogUnreadable(ILogger logger, string file, string fault);
}
