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
/// restart. Not thread-safe: only the registrar calls it.
/// </summary>
/// <remarks>
/// A <see cref="FileBatch"/> replaces each file atomically. The last report of a TTL check is written without fsync. A
/// crash costs only that report, because an empty file is ignored.
/// </remarks>
internal sealed partial class DefinitionFiles(IDisk disk, ILogger<DefinitionFiles> logger)
{
    private const string ServiceFolder = "services";
    private const string CheckFolder = "checks";
    private const string StateFolder = "checks/state";

    // A definition is limited by the API's maximum body size.
    private const int FileLengthMax = 4 * 1024 * 1024 + 64 * 1024;

    /// <summary>Creates the directories for the definitions if they do not exist.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void Open()
    {
        disk.CreateDirectory(ServiceFolder);
        disk.CreateDirectory(CheckFolder);
        disk.CreateDirectory(StateFolder);
        disk.SyncDirectory(CheckFolder);
        disk.SyncDirectory("");
    }

    /// <summary>The persisted services, ordered by file name.</summary>
    public IEnumerable<PersistedService> Services() => ReadAll<PersistedService>(ServiceFolder);

    /// <summary>The persisted checks, ordered by file name.</summary>
    public IEnumerable<PersistedCheck> Checks() => ReadAll<PersistedCheck>(CheckFolder);

    /// <summary>The last report of a check; null if there is none.</summary>
    public PersistedCheckState? State(string checkId) =>
        TryRead<PersistedCheckState>(PathOf(StateFolder, checkId)) is { } state && state.CheckID == checkId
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
                .Select(FileOf)
                .Concat(services.Where(static it => it.Source == EntrySource.Api).Select(FileOf))
        );

    /// <summary>Persists the last report of a check; a crash may lose it.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void Save(PersistedCheckState state)
    {
        var path = PathOf(StateFolder, state.CheckID);
        using (var file = ReplacedFile.CreateTemporary(disk, path))
        {
            file.Append(GoJson.Encode(state, GoJson.Compact));
        }

        disk.Rename(ReplacedFile.TemporaryOf(path), path);
    }

    /// <summary>Deletes a service's file.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteService(string id) => Delete(ServiceFolder, id);

    /// <summary>Deletes a check's file and its last report.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteCheck(string id)
    {
        Delete(CheckFolder, id);
        DeleteState(id);
    }

    /// <summary>Deletes the last report of a check.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void DeleteState(string id) => disk.Delete(PathOf(StateFolder, id));

    private static string PathOf(string folder, string id) =>
        $"{folder}/{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)))}";

    private void Delete(string folder, string id)
    {
        var path = PathOf(folder, id);
        if (disk.FileExists(path))
        {
            disk.Delete(path);
            disk.SyncDirectory(folder);
        }
    }

    private static (string Path, byte[] Content) FileOf(ServiceEntry entry)
    {
        var service = new PersistedService
        {
            Token = entry.Token,
            Service = entry.Service,
            Source = "remote",
            LocallyRegisteredAsSidecar = entry.Service.LocallyRegisteredAsSidecar,
        };
        return (PathOf(ServiceFolder, entry.Service.ID), GoJson.Encode(service, GoJson.Compact));
    }

    private static (string Path, byte[] Content) FileOf(CheckEntry entry)
    {
        var check = new PersistedCheck
        {
            Check = entry.Check,
            ChkType = entry.Type,
            Token = entry.Token,
            Source = "remote",
        };
        return (PathOf(CheckFolder, entry.Check.CheckID), GoJson.Encode(check, GoJson.Compact));
    }

    private IEnumerable<T> ReadAll<T>(string folder)
        where T : class, IJsonRecord<T>
    {
        foreach (var name in disk.List(folder))
        {
            var path = $"{folder}/{name}";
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
        // The path may be a subdirectory from a later version. For example, Consul has services/configs.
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

    [LoggerMessage(
        EventId = 11401,
        Level = LogLevel.Error,
        Message = "Failed to read a persisted definition; it is skipped: file={File} error={Fault}"
    )]
    private static partial void LogUnreadable(ILogger logger, string file, string fault);
}
