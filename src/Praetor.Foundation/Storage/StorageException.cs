namespace Praetor.Foundation.Storage;

/// <summary>Reports a failed disk operation or corrupt data on disk.</summary>
/// <param name="message">Names the operation and the file for the operator.</param>
/// <param name="inner">The system's exception, or null if Praetor's own check found the error.</param>
public sealed class StorageException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>The file or directory does not exist.</summary>
    public bool IsMissing { get; init; }

    /// <summary>
    /// There is no space left. Nothing that was durable is lost, and the same write may succeed later.
    /// </summary>
    public bool IsFull { get; init; }

    /// <summary>Windows denied the change with the error that it uses for an open file. Nothing has changed.</summary>
    public bool IsInUse { get; init; }

    /// <summary>The data on disk differs from what was written. An operator must intervene.</summary>
    public bool IsCorrupt { get; init; }
}
