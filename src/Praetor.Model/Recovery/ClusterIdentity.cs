using Praetor.Foundation.Wire;

namespace Praetor.Model.Recovery;

/// <summary>What a new server needs besides a snapshot, so that the old client agents accept it.</summary>
[WireRecord]
public sealed partial record ClusterIdentity
{
    public string Datacenter { get; init; } = "";

    public string Domain { get; init; } = "";

    /// <summary>The certificates of the servers' CA in PEM format.</summary>
    public string CACertificates { get; init; } = "";

    /// <summary>The private key of the servers' CA in PEM format.</summary>
    public string CAKey { get; init; } = "";

    /// <summary>The gossip keys in base64, with the primary key first.</summary>
    public IReadOnlyList<string>? GossipKeys { get; init; }

    /// <summary>The address of each server's server port, by node name.</summary>
    public IReadOnlyDictionary<string, string>? Servers { get; init; }

    /// <summary>When the backup was taken. Unlike the time in the file's name, this time cannot be forged.</summary>
    public GoTime Time { get; init; }
}
