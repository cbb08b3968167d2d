using System.Text;
using Microsoft.Win32.SafeHandles;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Running;

/// <summary>
/// Replaces a file, such as that of a token, so that a reader finds the old text or the whole new text.
/// </summary>
internal static class WholeFile
{
    /// <summary>Creates missing folders too.</summary>
    /// <param name="mode">The umask does not restrict a mode that lets other users read.</param>
    /// <param name="sync">See <see cref="CommandContext.SyncFile"/>.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder does not permit it.</exception>
    public static void Write(string path, string text, UnixFileMode mode, Action<SafeFileHandle> sync)
    {
        RefuseSpecialFile(new FileInfo(path));
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        var temporary = new FileInfo($"{path}.{Path.GetRandomFileName()}");
        temporary.Directory?.Create();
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
    /// .NET does not tell the type of a file. Pipes and devices have the length 0, and their length cannot be set.
    /// </summary>
    private static void RefuseSpecialFile(FileInfo target)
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
            // Replacing a file needs only the permission of its folder.
        }
    }
}
