namespace Praetor.Foundation.Storage;

/// <summary>
/// Gives a new file its mode in the step that creates it, so that no other user can open it in between.
/// </summary>
public static class FileModes
{
    /// <summary>Only the owner reads and writes: 0600.</summary>
    public const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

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
