namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Addresses to join cannot be found: the entry is wrong, or the provider refuses or does not answer.
/// </summary>
public sealed class AutoJoinException(string message, Exception? cause = null) : IOException(message, cause);
