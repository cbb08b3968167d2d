namespace Praetor.Gossip.Encryption;

/// <summary>
/// The keys of a pool. The first is the primary key, which encrypts; all of them decrypt. An immutable list is swapped
/// as a whole, so that the loops of packets and streams read it while a rotation changes it; one loop makes the
/// changes.
/// </summary>
public sealed class Keyring
{
    /// <summary>A key rotation needs only two keys. The limit leaves room for old keys that were not removed.</summary>
    public const int KeysMax = 64;

    private volatile byte[][] _keys;

    private Keyring(byte[][] keys) => _keys = keys;

    /// <summary>The keys, the primary first.</summary>
    public IReadOnlyList<byte[]> Keys => _keys;

    /// <summary>The key that encrypts.</summary>
    public byte[] Primary => _keys[0];

    /// <summary>Creates a keyring if all its keys are valid.</summary>
    /// <param name="primary">The key that encrypts; 16, 24 or 32 bytes.</param>
    /// <param name="others">Further keys for decryption.</param>
    /// <returns>The keyring, or why a key was rejected.</returns>
    public static (Keyring? Ring, KeyringOutcome Outcome) Create(byte[] primary, IEnumerable<byte[]> others)
    {
        if (!IsKey(primary))
        {
            return (null, KeyringOutcome.WrongSize);
        }

        var ring = new Keyring([primary]);
        foreach (var key in others)
        {
            if (ring.Install(key) is var outcome and not KeyringOutcome.Done)
            {
                return (null, outcome);
            }
        }

        return (ring, KeyringOutcome.Done);
    }

    /// <summary>Adds a key for decryption. An installed key keeps its place.</summary>
    public KeyringOutcome Install(byte[] key)
    {
        if (!IsKey(key))
        {
            return KeyringOutcome.WrongSize;
        }

        if (IndexOf(key) >= 0)
        {
            return KeyringOutcome.Done;
        }

        if (_keys.Length == KeysMax)
        {
            return KeyringOutcome.Full;
        }

        _keys = [.. _keys, key];
        return KeyringOutcome.Done;
    }

    /// <summary>Makes an installed key the primary.</summary>
    public KeyringOutcome Use(byte[] key)
    {
        var at = IndexOf(key);
        if (at < 0)
        {
            return KeyringOutcome.NotInstalled;
        }

        var keys = _keys;
        _keys = [keys[at], .. keys[..at], .. keys[(at + 1)..]];
        return KeyringOutcome.Done;
    }

    /// <summary>Removes a key, except the primary one. Removing a key that is not installed succeeds.</summary>
    public KeyringOutcome Remove(byte[] key)
    {
        var at = IndexOf(key);
        if (at == 0)
        {
            return KeyringOutcome.IsPrimary;
        }

        if (at > 0)
        {
            _keys = [.. _keys[..at], .. _keys[(at + 1)..]];
        }

        return KeyringOutcome.Done;
    }

    /// <summary>memberlist's error text for the outcome; null if it succeeded.</summary>
    public static string? Describe(KeyringOutcome outcome) =>
        outcome switch
        {
            KeyringOutcome.Done => null,
            KeyringOutcome.WrongSize => "key size must be 16, 24 or 32 bytes",
            KeyringOutcome.NotInstalled => "Requested key is not in the keyring",
            KeyringOutcome.IsPrimary => "Removing the primary key is not allowed",
            _ => $"The keyring already holds the maximum of {KeysMax} keys. Remove an unused key first",
        };

    private static bool IsKey(byte[] key) => key.Length is 16 or 24 or 32;

    private int IndexOf(byte[] key) => Array.FindIndex(_keys, it => it.AsSpan().SequenceEqual(key));
}

/// <summary>The result of a change to a keyring.</summary>
public enum KeyringOutcome
{
    Done,
    WrongSize,
    NotInstalled,
    IsPrimary,
    Full,
}
