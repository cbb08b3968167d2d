namespace Praetor.Client;

/// <summary>
/// The result of a successful write that returns no object. It has no properties yet, and a later version may add some.
/// </summary>
public sealed class WriteResult
{
    /// <summary>Creates a result, for example in a mock.</summary>
    public WriteResult() { }
}
