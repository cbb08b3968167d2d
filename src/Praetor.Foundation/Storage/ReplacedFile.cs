using System.Text;
using Praetor.Foundation.Files;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Storage;

/// <summary>
/// Small files that are replaced whole, so that a crash leaves the old or the new content and never a mix.
/// </summary>
public static class ReplacedFile
{
    public const string TemporarySuffix = ".tmp";

    /// <summary>Reads the start of a file that only Praetor writes. Returns null if the file does not exist.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static string? ReadText(IDisk disk, string path, int bytesMax)
    {
        if (!disk.FileExists(path))
        {
            return null;
        }

        using var file = disk.OpenRead(path);
        var bytes = new byte[Math.Min(file.Length, bytesMax)];
        return Encoding.UTF8.GetString(bytes, 0, file.ReadAt(0, bytes));
    }

    /// <summary>Reads a file that operators also write by hand, as <see cref="UserInput"/> does.</summary>
    /// <exception cref="StorageException">The file is missing, too large or not valid text, or the disk fails.</exception>
    public static string ReadUserText(IDisk disk, string path)
    {
        using var file = disk.OpenRead(path);
        var name = $"{disk.Description}/{path}";
        try
        {
            UserInput.CheckSize(file.Length, name, SizeLimits.Files.FileBytes);
            var bytes = new byte[file.Length];
            return UserInput.ToText(bytes[..file.ReadAt(0, bytes)], name);
        }
        catch (UserInputException unreadable)
        {
            throw new StorageException(unreadable.Message, unreadable);
        }
    }

    /// <summary>Creates or replaces the file. It is durable when this completes.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static async ValueTask WriteAsync(IDisk disk, string path, ReadOnlyMemory<byte> content)
    {
        try
        {
            disk.Rename(await PrepareAsync(disk, path, content), path);
        }
        catch (StorageException)
        {
            // The temporary file may hold a secret.
            disk.Delete(GetTemporaryPath(path));
            throw;
        }

        try
        {
            disk.SyncDirectory(path[..Math.Max(0, path.LastIndexOf('/'))]);
        }
        catch (StorageException failure)
        {
            var message = $"{failure.Message}; {path} is already replaced, so the next start may use its new content";
            throw new StorageException(message, failure) { IsFull = failure.IsFull };
        }
    }

    /// <summary>
    /// Writes the new content beside the file. It is durable when this completes; renaming it puts it in place.
    /// </summary>
    /// <returns>The temporary file's path.</returns>
    public static async ValueTask<string> PrepareAsync(IDisk disk, string path, ReadOnlyMemory<byte> content)
    {
        using var file = CreateTemporary(disk, path);
        file.Append(content.Span);
        await file.SyncAsync();
        return GetTemporaryPath(path);
    }

    /// <summary>Opens an empty file beside the file, for callers that sync and rename it themselves.</summary>
    public static IDiskFile CreateTemporary(IDisk disk, string path)
    {
        disk.Delete(GetTemporaryPath(path));
        return disk.OpenAppend(GetTemporaryPath(path));
    }

    public static string GetTemporaryPath(string path) => path + TemporarySuffix;
}
