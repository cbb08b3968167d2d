namespace Praetor.Foundation.Storage;

/// <summary>
/// A snapshot archive cannot be used; the message is for the operator, and is Consul's where Consul has one.
/// </summary>
/// <param name="message">What is wrong with it.</param>
/// <param name="inner">What the decoder said; null where we found the fault ourselves.</param>
public sealed class SnapshotArchiveException(string message, Exception? inner = null) : Exception(message, inner);
