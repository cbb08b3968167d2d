using System.Text;
using Microsoft.Win32.SafeHandles;
using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Running;

/// <summary>Replaces a file atomically, so that a reader sees either the old or the complete new content.</summary>
internal static class WholeFile
{
    /// <summary>Also creates missing directories.</summary>
    /// <param name="mode">The umask does not restrict a mode that lets other users read.</param>
    /// <param name="sync">See <see cref="CommandContext.SyncFile"/>.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The directory's permissions do not allow the write.</exception>
    public static void Write(string path, string text, UnixFileMode mode, Action<SafeFileHandle> sync)
    {
        path = HostPath.ResolveParents(path);
        RejectSpecialFile(new FileInfo(path));
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        var temporary = new FileInfo($"{path}.{Path.GetRandomFileName()}");
        HostFile.CreateDirectory(temporary.DirectoryName ?? ".", FileModes.PublicDirectory);
        try
        {
            using (var file = temporary.Open(options.WithMode(FileModes.Private)))
            {
                if (mode != FileModes.Private && !OperatingSystem.IsWindows())
                {
                    File.SetUnixFileMode(file.SafeFileHandle, mode);
                }

                file.Write(Encoding.UTF8.GetBytes(text));
                file.Flush();
                sync(file.SafeFileHandle);
            }

            File.Move(temporary.FullName, path, overwrite: true);
        }
        finally
        {
            temporary.Delete();
        }
    }

    /// <summary>
    /// Rejects pipes and devices. .NET does not report a file's type, but these files have length 0, and their length
    /// cannot be set.
    /// </summary>
    private static void RejectSpecialFile(FileInfo target)
    {
        if (target is not { Exists: true, LinkTarget: null, Length: 0 })
        {
            return;
        }

        try
        {
            using var file = target.Open(FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
            file.SetLength(file.CanSeek ? file.Length : throw new IOException("not a regular file"));
        }
        catch (UnauthorizedAccessException)
        {
            // Replacing a file needs only write permission on its directory.
        }
    }
}
