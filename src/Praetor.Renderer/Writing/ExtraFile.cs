using Praetor.Files;
using Praetor.Foundation.Text;
using Praetor.Platform.Files;
using Praetor.Renderer.Settings;
using Praetor.Templates;

namespace Praetor.Renderer.Writing;

/// <summary>
/// One call of <c>writeToFile</c>. An execution only collects the calls, and <see cref="OutputWriter"/> performs them
/// together with the write of the template's destination.
/// </summary>
internal sealed record ExtraFile(string Name, byte[] Content, UnixFileMode Mode, FileOwner Owner, bool Appends)
{
    /// <exception cref="TemplateException">An argument is invalid.</exception>
    public static ExtraFile Parse(string[] arguments)
    {
        if (arguments is not [var path, var user, var group, var mode, .. { Length: <= 1 } rest, var text])
        {
            throw new TemplateException(
                $"writeToFile: wrong number of arguments, expected 5 or 6, but got {arguments.Length}"
            );
        }

        try
        {
            var flags = string.Concat(rest);
            return new ExtraFile(
                path,
                GoString.ToBytes(flags.Contains("newline", StringComparison.Ordinal) ? text + "\n" : text),
                Setting.ParseMode(mode),
                FileOwner.Named(user, group),
                Appends: flags.Contains("append", StringComparison.Ordinal)
            );
        }
        catch (Exception invalid) when (invalid is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new TemplateException(invalid.Message);
        }
    }

    /// <summary>Writes the file in place.</summary>
    /// <param name="undo">Receives the step that restores the file, before the file's content changes.</param>
    /// <exception cref="IOException">The path has a forbidden link, or the file cannot be written.</exception>
    public void Write(Stack<Action> undo)
    {
        var path = Path.Join(TrustedLinks.ResolveDirectory(Name), Path.GetFileName(Name));
        if (!Appends)
        {
            DestinationFile.CreateParentDirectory(Path.GetDirectoryName(path) ?? path);
        }

        var existed = File.Exists(path);
        using var file = OpenUnlessLink(path);
        if (!existed)
        {
            undo.Push(() => Delete(path));
        }
        else if (file.CanSeek)
        {
            undo.Push(Remember(path, file));
        }

        Fill(file, Appends && file.CanSeek ? file.Length : 0);
    }

    private Action Remember(string path, FileStream file)
    {
        var keptLength = Appends ? file.Length : 0;
        var old = this with
        {
            Content = keptLength == file.Length ? [] : NonBlockingFile.ReadAll(path),
            Mode = OperatingSystem.IsWindows() ? Mode : File.GetUnixFileMode(file.SafeFileHandle),
            Owner = Owner == default ? default : FileOwner.Read(path),
        };
        return () =>
        {
            using var again = OpenUnlessLink(path);
            old.Fill(again, keptLength);
        };
    }

    /// <summary>Truncates the file only after the write, so that a reader never finds it empty.</summary>
    private void Fill(FileStream file, long offset)
    {
        Owner.Give(file.SafeFileHandle);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file.SafeFileHandle, Mode);
        }

        if (file.CanSeek)
        {
            file.Position = offset;
        }

        file.Write(Content);
        if (file.CanSeek && file.Length > offset + Content.Length)
        {
            file.SetLength(offset + Content.Length);
        }
    }

    private static void Delete(string path)
    {
        // The directory may have been replaced by a link since the write.
        OpenUnlessLink(path).Dispose();
        File.Delete(path);
    }

    /// <summary>
    /// Opens a resolved path. .NET cannot ask the kernel not to follow a link, so the open file's path is checked too.
    /// </summary>
    private static FileStream OpenUnlessLink(string path)
    {
        var file = new FileInfo(path).LinkTarget is null
            ? DestinationFile.OpenPrivately(path, FileMode.OpenOrCreate)
            : null;
        if (file is not null && (HostPath.ResolvePath(file.SafeFileHandle) ?? path) == path)
        {
            return file;
        }

        file?.Dispose();
        throw new IOException("it is a symbolic link");
    }
}
