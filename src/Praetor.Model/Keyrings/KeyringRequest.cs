using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Keyrings;

/// <summary>Runs a keyring operation on all members of all gossip pools (<c>Internal.KeyringOperation</c>).</summary>
[WireRecord]
public sealed partial record KeyringRequest : QueryOptions, IServerRequest
{
    /// <summary>One of <see cref="KeyringOperation"/>.</summary>
    public string Operation { get; init; } = "";

    /// <summary>The key in base64, or empty when listing keys. It is a secret and must not be logged.</summary>
    public string Key { get; init; } = "";

    /// <summary>Left empty, because the request applies to all datacenters.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>
    /// Whether a server of another datacenter forwarded the request. That server has already handled the WAN pool.
    /// </summary>
    public bool Forwarded { get; init; }

    /// <summary>The number of other members that also relay each response.</summary>
    public int RelayFactor { get; init; }

    /// <summary>Whether the operation applies only to the server's LAN pool.</summary>
    public bool LocalOnly { get; init; }
}

/// <summary>The operations on gossip keys, as they are named on the wire.</summary>
public static class KeyringOperation
{
    /// <summary>Lists the installed keys.</summary>
    public const string List = "list";

    /// <summary>Adds a key for decryption.</summary>
    public const string Install = "install";

    /// <summary>Makes an installed key the primary key, which encrypts messages.</summary>
    public const string Use = "use";

    /// <summary>Removes a key other than the primary key.</summary>
    public const string Remove = "remove";
}
