namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Cloud auto-join has failed, because the entry is invalid or the provider returned an error or no response.
/// </summary>
public sealed class AutoJoinException(string message, Exception? cause = null) : IOException(message, cause);
