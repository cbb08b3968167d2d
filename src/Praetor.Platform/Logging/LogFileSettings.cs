namespace Praetor.Platform.Logging;

/// <summary>Where a log is written, and when a new file begins.</summary>
public sealed record LogFileSettings
{
    /// <summary>
    /// The path. One that ends with a slash is a folder, in which the file is called <c>consul.log</c>.
    /// </summary>
    public required string Path { get; init; }

    /// <summary>The extension of replaced files, if the path has none.</summary>
    public string DefaultExtension { get; init; } = ".log";

    /// <summary>The key of the configuration that names the file, for errors.</summary>
    public string Key { get; init; } = "log_file";

    /// <summary>
    /// The permissions of a new file. Logs name services and addresses: not for every user of the machine.
    /// </summary>
    public UnixFileMode Mode { get; init; } = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;

    /// <summary>Whether a missing folder is created; otherwise it is an error.</summary>
    public bool CreatesFolder { get; init; }

    /// <summary>A file of this size is replaced; 0 for no limit.</summary>
    public long SizeMax { get; init; }

    /// <summary>A file of this age is replaced.</summary>
    public TimeSpan AgeMax { get; init; } = TimeSpan.FromDays(1);

    /// <summary>How many replaced files are kept: 0 for all, -1 for none.</summary>
    public int OldFilesMax { get; init; }
}
