namespace Praetor.Foundation.Storage;

/// <summary>
/// Gives a new file its mode in the step that creates it, so that no other user can open it in between.
/// </summary>
public static class FileModes
{
    /// <summary>Only the owner reads and writes: 0600.</summary>
    public const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Everybody reads, and only the owner writes: 0644.</summary>
    public const UnixFileMode Public = Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    /// <summary>The mode of a directory that only its owner can use: 0700.</summary>
    public const UnixFileMode PrivateDirectory = Private | UnixFileMode.UserExecute;

    /// <summary>The mode of a directory that everybody reads, and only the owner changes: 0755.</summary>
    public const UnixFileMode PublicDirectory =
        Public | UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>
    /// Returns the options that open a file for writing, and give a new file the mode less the umask.
    /// </summary>
    public static FileStreamOptions ForWriting(FileMode how, UnixFileMode mode) =>
        new FileStreamOptions { Mode = how, Access = FileAccess.Write }.WithMode(mode);

    /// <summary>
    /// Sets the mode, less the umask, for a file that these options create. On Windows a file inherits the permissions
    /// of its directory.
    /// </summary>
    public static FileStreamOptions WithMode(this FileStreamOptions options, UnixFileMode mode)
    {
        if (!OperatingSystem.IsWindows() && options.Mode != FileMode.Open)
        {
            options.UnixCreateMode = mode;
        }

        return options;
    }
}
