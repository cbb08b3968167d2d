namespace Praetor.Model.Kv;

/// <summary>The operations on a KV entry, alone or in a transaction.</summary>
public static class KvOp
{
    /// <summary>Creates the key, or replaces its value.</summary>
    public const string Set = "set";

    /// <summary>Deletes one key, whether or not it exists.</summary>
    public const string Delete = "delete";

    /// <summary>Deletes the key if its index matches.</summary>
    public const string DeleteCas = "delete-cas";

    /// <summary>Deletes all keys with the prefix.</summary>
    public const string DeleteTree = "delete-tree";

    /// <summary>Writes the key if its index matches. Index 0 means that the key must not exist.</summary>
    public const string Cas = "cas";

    /// <summary>Writes the key and locks it for a session.</summary>
    public const string Lock = "lock";

    /// <summary>Writes the key and releases the lock.</summary>
    public const string Unlock = "unlock";

    /// <summary>In transactions: reads the key, and fails if it does not exist.</summary>
    public const string Get = "get";

    /// <summary>In transactions: reads the key, and returns an empty KV entry if it does not exist.</summary>
    public const string GetOrEmpty = "get-or-empty";

    /// <summary>In transactions: reads all keys with the prefix.</summary>
    public const string GetTree = "get-tree";

    /// <summary>In transactions: fails unless the session holds the key's lock.</summary>
    public const string CheckSession = "check-session";

    /// <summary>In transactions: fails unless the key's index matches.</summary>
    public const string CheckIndex = "check-index";

    /// <summary>In transactions: fails if the key exists.</summary>
    public const string CheckNotExists = "check-not-exists";
}
