using System.Text;
using Microsoft.Win32.SafeHandles;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Login;

/// <summary>
/// The file that a login writes its secret to. Only its owner can read it, and a reader finds the old secret or the
/// whole new one.
/// </summary>
internal static class TokenSink
{
    /// <summary>Creates missing folders too.</summary>
    /// <param name="sync">See <see cref="Running.CommandContext.SyncFile"/>.</param>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder does not permit it.</exception>
    public static void Write(string path, string secret, Action<SafeFileHandle> sync)
    {
        RefuseSpecialFile(new FileInfo(path));
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        var temporary = new FileInfo($"{path}.{Path.GetRandomFileName()}");
        temporary.Directory?.Create();
        try
        {
            using (var file = temporary.Open(options.WithMode(FileModes.Private)))
            {
                file.Write(Encoding.UTF8.GetBytes(secret));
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
