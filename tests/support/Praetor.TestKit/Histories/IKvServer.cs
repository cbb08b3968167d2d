namespace Praetor.TestKit.Histories;

/// <summary>
/// A server as clients of the key/value store see it. Null stands for no response, or for an error that leaves open
/// whether the operation took effect.
/// </summary>
public interface IKvServer
{
    /// <summary>Reads a key consistently.</summary>
    Task<SeenKey?> ReadAsync(string key);

    Task<bool?> PutAsync(string key, string value);

    Task<bool?> DeleteAsync(string key);

    /// <param name="version">The version that the key must still have; 0 if it must not exist.</param>
    Task<bool?> CompareAndSetAsync(string key, ulong version, string value);

    Task<bool?> AcquireAsync(string key, string session, string value);

    Task<bool?> ReleaseAsync(string key, string session, string value);

    /// <summary>Creates a session that ends only when it is destroyed, and whose locks are free at once then.</summary>
    Task<string?> CreateSessionAsync();

    Task<bool?> DestroySessionAsync(string session);
}

/// <summary>
/// What a client saw of a key: its value, the session that holds its lock, and its version. All empty if it does not
/// exist.
/// </summary>
public sealed record SeenKey(string? Value, string? Holder, ulong Version);
