namespace Praetor.Foundation.Limits;

/// <summary>Fails a read from a connection that the <see cref="ConnectionBudget"/> has closed.</summary>
public sealed class ConnectionClosedException() : IOException("the connection was closed to free its memory");
