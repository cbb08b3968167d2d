namespace Praetor.Configuration.Schema;

/// <summary>Which agents use a key.</summary>
internal enum ConfigSide
{
    /// <summary>Servers and client agents alike.</summary>
    Both,

    /// <summary>Servers; a client warns that it has no effect.</summary>
    Server,

    /// <summary>Clients; a server refuses it, or warns that it has no effect.</summary>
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
    /// Not yet, which holds for every key that declares nothing else. The agent warns;
    /// docs/compatibility/configuration.md lists these keys.
    /// </summary>
    Missing,

    /// <summary>It does what it does in Consul.</summary>
    Yes,

    /// <summary>It does nothing, as in Consul.</summary>
    None,
}
