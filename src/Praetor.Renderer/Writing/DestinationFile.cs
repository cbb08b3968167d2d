using System.Security.Cryptography;
using System.Text;
using Praetor.Files;
using Praetor.Foundation.Storage;
using Praetor.Platform.Files;
using Praetor.Platform.Storage;
using Praetor.Renderer.Settings;
using Praetor.RestClient;

namespace Praetor.Renderer.Writing;

/// <summary>
/// Replaces the destination of a template. A reader sees the old file or the new one, even after a crash, and the new
/// one has its mode and owner before it has its name. Only a mounted file, which cannot be replaced, is written in
/// place. Every method throws <see cref="RendererException"/> if a file operation fails.
/// </summary>
internal sealed class DestinationFile(TemplateSettings settings)
{
    private const UnixFileMode DefaultMode = FileModes.Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const UnixFileMode DirectoryMode =
        DefaultMode | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    // Otherwise the directory's owner could link to a set-ID file, and obtain a new set-ID file that belongs to another
    // user.
    private const UnixFileMode NotInherited = UnixFileMode.SetUser | UnixFileMode.SetGroup;

    // EACCES, EBUSY and EROFS, which .NET passes on as the HResult. Linux, macOS and the BSDs use the same numbers.
    private const int IsDenied = 13;
    private const int IsMountPoint = 16;
    private const int IsReadOnlyFileSystem = 30;

    private string Target => settings.Destination.Length == 0 ? "" : HostPath.ResolveParents(settings.Destination);

    private string DirectoryPath => Path.GetDirectoryName(HostPath.MakeAbsolute(Target)) ?? "/"; // Only the root has no parent.

    /// <summary>
    /// Where the old file is kept until the new one is validated. The name is deterministic, so that a later process
    /// finds it.
    /// </summary>
    private string Previous =>
        Path.Combine(
            DirectoryPath,
            $".praetor-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Path.GetFileName(Target))))}"
        );

    /// <summary>Creates a directory and its parents, with the mode 0755.</summary>
    public static void CreateParentDirectory(string path) =>
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(path)
            : Directory.CreateDirectory(path, DirectoryMode);

    /// <summary>
    /// Opens a file for writing. If it is created, no other user can open it before it has its final mode.
    /// </summary>
    public static FileStream OpenPrivately(string path, FileMode mode)
    {
        var options = new FileStreamOptions
        {
            Mode = mode,
            Access = FileAccess.Write,
            Share = FileShare.ReadWrite,
            BufferSize = 0,
        };
        return HostFile.Open(path, options.WithMode(FileModes.Private));
    }

    /// <summary>The present content; null if there is no file.</summary>
    public byte[]? Read()
    {
        try
        {
            return Target.Length == 0 ? null : NonBlockingFile.ReadAll(Target);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw Failure("reading file", FileFailure.Opening(settings.Destination, failure));
        }
    }

    /// <summary>
    /// Whether the file has this content and the configured owner already, and its validation was not interrupted.
    /// </summary>
    public bool Holds(byte[] content) =>
        Read() is { } present
        && present.AsSpan().SequenceEqual(content)
        && !File.Exists(Previous)
        && FileOwner.Read(Target) is var owner
        && (OperatingSystem.IsWindows() || WantedOwner().Or(owner) == owner);

    /// <summary>
    /// Writes the content. If the template has a validation, <see cref="Keep"/> or <see cref="PutBack"/> must follow.
    /// </summary>
    public void Replace(byte[] content) =>
        Change(() =>
        {
            PrepareDirectory();
            var (temporary, exists) = (TemporaryPath(), File.Exists(Target));
            try
            {
                WriteNew(temporary, content, exists);
                if (exists && settings is { KeepsBackup: true, Validation: null })
                {
                    HostPath.LinkOrCopy(Target, $"{Target}.bak");
                }

                if (exists && settings.Validation is not null && !File.Exists(Previous))
                {
                    HostPath.LinkOrCopy(Target, Previous);
                }

                MoveToTarget(temporary);
            }
            catch (IOException failure)
                when (failure.HResult == IsReadOnlyFileSystem
                    && exists
                    && settings is { KeepsBackup: false, Validation: null }
                )
            {
                // A container with a read-only root can have a writable file mounted into it.
                WriteInPlace(content);
                return;
            }
            finally
            {
                File.Delete(temporary);
            }

            SyncDirectory();
        });

    /// <summary>Deletes the old file, or makes it the backup, after the new one has been accepted.</summary>
    public void Keep() =>
        Change(() =>
        {
            if (settings.KeepsBackup && File.Exists(Previous))
            {
                HostPath.LinkOrCopy(Previous, $"{Target}.bak");
            }

            File.Delete(Previous);
        });

    /// <summary>
    /// Undoes <see cref="Replace"/>. It restores the old file, or deletes the new file if there was no old one.
    /// </summary>
    public void PutBack() =>
        Change(() =>
        {
            if (File.Exists(Previous))
            {
                MoveToTarget(Previous);
            }
            else
            {
                File.Delete(Target);
            }

            SyncDirectory();
        });

    private void SyncDirectory()
    {
        try
        {
            DurableWrites.SyncDirectory(DirectoryPath);
        }
        catch (IOException failure) when (failure.HResult == IsDenied)
        {
            // A sync needs read permission. The file is in place, so its command must run. A crash of the host can
            // bring the old file back, which the next process replaces.
        }
    }

    private void MoveToTarget(string source)
    {
        try
        {
            File.Move(source, Target, overwrite: true);
        }
        catch (IOException failure) when (failure.HResult == IsMountPoint)
        {
            WriteInPlace(HostFile.ReadAllBytes(source));
            File.Delete(source);
        }
    }

    /// <summary>Truncates the file only after the write, so that a reader never finds it empty.</summary>
    private void WriteInPlace(byte[] content)
    {
        using var file = new FileStream(Target, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        if (!OperatingSystem.IsWindows())
        {
            WantedOwner().Give(file.SafeFileHandle);
            if (settings.Mode is { } mode)
            {
                File.SetUnixFileMode(file.SafeFileHandle, mode);
            }
        }

        file.Write(content);
        file.SetLength(content.Length);
        DurableWrites.SyncFile(file.SafeFileHandle);
    }

    private void PrepareDirectory()
    {
        if (Target.Length == 0)
        {
            throw new IOException("missing destination");
        }

        if (Path.EndsInDirectorySeparator(settings.Destination))
        {
            throw new IOException("the destination must name a file, but it ends with a slash");
        }

        if (!Directory.Exists(DirectoryPath))
        {
            CreateParentDirectory(
                settings.CreatesDirectories ? DirectoryPath : throw new IOException("parent directory is missing")
            );
        }
    }

    // Hidden and without the destination's extension, so that an `include conf.d/*` does not read it.
    private string TemporaryPath() => Path.Combine(DirectoryPath, $".praetor-{Path.GetRandomFileName()}");

    private void WriteNew(string path, byte[] content, bool replacesFile)
    {
        var wanted = WantedOwner();
        using var file = OpenPrivately(path, FileMode.CreateNew);
        file.Write(content);
        if (!OperatingSystem.IsWindows())
        {
            KeepOwner(file);
            wanted.Give(file.SafeFileHandle);
            // Set the mode last, because changing the owner clears the set-ID bits.
            File.SetUnixFileMode(
                file.SafeFileHandle,
                settings.Mode ?? (replacesFile ? File.GetUnixFileMode(Target) & ~NotInherited : DefaultMode)
            );
        }

        DurableWrites.SyncFile(file.SafeFileHandle);
    }

    private void KeepOwner(FileStream file)
    {
        try
        {
            FileOwner.Read(Target).Give(file.SafeFileHandle);
        }
        catch (IOException)
        {
            // Only root may give a file away. Other users become the owner of what they replace, as with
            // consul-template.
        }
    }

    private FileOwner WantedOwner()
    {
        var part = "user";
        try
        {
            var user = FileOwner.Named(settings.User, group: "");
            part = "group";
            return user.Or(FileOwner.Named(user: "", settings.Group));
        }
        catch (IOException unknown)
        {
            throw Failure($"looking up {part}", unknown.Message);
        }
    }

    private void Change(Action change)
    {
        try
        {
            change();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw Failure("writing file", failure.Message);
        }
    }

    private RendererException Failure(string doing, string reason) =>
        new($"error rendering {settings}: failed {doing}: {reason}");
}
