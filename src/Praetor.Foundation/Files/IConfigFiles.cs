namespace Praetor.Foundation.Files;

/// <summary>What a configuration path refers to.</summary>
public enum ConfigPathKind
{
    /// <summary>The path cannot be read.</summary>
    Unreadable,

    /// <summary>A file; links are followed.</summary>
    File,

    /// <summary>A directory. Symbolic links are followed.</summary>
    DirectoryPath,
}

/// <summary>
/// Reads configuration files. Failures are returned as values, because each becomes an error message.
/// </summary>
public interface IConfigFiles
{
    /// <summary>Determines whether the path is a file or a directory.</summary>
    /// <param name="reason">The system's error text, lower case, such as <c>no such file or directory</c>.</param>
    ConfigPathKind Examine(string path, out string reason);

    /// <summary>
    /// Lists the full paths of a directory's entries, in any order, without its subdirectories. An entry that cannot be
    /// examined, such as a broken link, is included, so that reading it fails. Otherwise an agent could start without
    /// the file that enables its ACLs.
    /// </summary>
    /// <returns>Null if the directory cannot be read.</returns>
    IReadOnlyList<string>? List(string directory, out string reason);

    /// <summary>Follows symbolic links. For a link that cannot be resolved, returns the target that it names.</summary>
    string ResolveLinks(string path) => path;

    /// <summary>The whole text of a file.</summary>
    /// <returns>Null when the file cannot be read, or is larger than a configuration can be.</returns>
    string? Read(string path, out string reason);
}
