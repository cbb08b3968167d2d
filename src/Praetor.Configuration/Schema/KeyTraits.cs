namespace Praetor.Configuration.Schema;

/// <summary>Which agents use a key.</summary>
internal enum ConfigSide
{
    /// <summary>Servers and client agents alike.</summary>
    Both,

    /// <summary>Only servers. A client agent warns that the key has no effect.</summary>
    Server,

    /// <summary>Only client agents. A server rejects the key, or warns that it has no effect.</summary>
    Client,
}

/// <summary>Whether users may set a key, and what it does.</summary>
internal enum KeyStanding
{
    /// <summary>Accepted without a warning.</summary>
    Ordinary,

    /// <summary>Accepted with a warning: it belongs to Consul Enterprise.</summary>
    Enterprise,

    /// <summary>Accepted with a warning, and always overridden, as Consul does.</summary>
    Internal,

    /// <summary>Accepted with a warning: another key takes the value.</summary>
    Deprecated,
}

/// <summary>Whether setting a key changes what the agent does.</summary>
internal enum KeyEffect
{
    /// <summary>
    /// Not implemented yet. This is the default for a new key. The agent warns about these keys, and
    /// docs/compatibility/configuration.md lists them.
    /// </summary>
    Missing,

    /// <summary>It does what it does in Consul.</summary>
    Yes,

    /// <summary>It does nothing, as in Consul.</summary>
    None,
}
