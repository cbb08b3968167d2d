namespace Praetor.Platform.Logging;

/// <summary>The location and the rotation settings of a log file.</summary>
public sealed record LogFileSettings
{
    /// <summary>
    /// A path that ends with a slash names a directory, in which the file is called <c>consul.log</c>.
    /// </summary>
    public required string Path { get; init; }

    /// <summary>The extension of rotated files, if the path has none.</summary>
    public string DefaultExtension { get; init; } = ".log";

    /// <summary>The key of the configuration that names the file, for errors.</summary>
    public string Key { get; init; } = "log_file";

    /// <summary>
    /// The permissions of a new file. The default is not world-readable, because logs name services and addresses.
    /// </summary>
    public UnixFileMode Mode { get; init; } = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;

    /// <summary>Whether a missing directory is created; otherwise it is an error.</summary>
    public bool CreatesDirectory { get; init; }

    /// <summary>The size in bytes at which the file is rotated. 0 means no limit.</summary>
    public long SizeMax { get; init; }

    /// <summary>The age at which the file is rotated.</summary>
    public TimeSpan AgeMax { get; init; } = TimeSpan.FromDays(1);

    /// <summary>How many rotated files are kept: 0 for all, -1 for none.</summary>
    public int OldFilesMax { get; init; }
}
