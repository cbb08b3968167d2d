namespace Praetor.Foundation.Storage;

/// <summary>
/// A snapshot archive cannot be used. The message is for the operator, and matches Consul's message if there is one.
/// </summary>
/// <param name="message">What is wrong with the archive.</param>
/// <param name="inner">The decoder's exception, or null if Praetor's own check found the error.</param>
public sealed class SnapshotArchiveException(string message, Exception? inner = null) : Exception(message, inner);
