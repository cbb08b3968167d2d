using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Secrets;

/// <summary>
/// The version of a secret, written as <c>hash/peers/removals</c> without empty trailing parts. A reconnecting proxy reports its
/// versions, so a restarted agent learns from them which peers the proxy trusts.
/// </summary>
/// <param name="Hash">The hash of the secret's bytes.</param>
/// <param name="Peers">A short hash for each peer that the secret trusts, separated by commas.</param>
/// <param name="Removals">How often the proxy's copy of the secret has lost a peer.</param>
internal readonly record struct SecretVersion(string Hash, string Peers, uint Removals)
{
    private const int PeerHashBytes = 8;

    public static SecretVersion Create(string hash, TrustedPeers peers) =>
        new(hash, string.Join(',', peers.All.Select(HashPeer)), 0);

    /// <summary>Accepts any text, because a proxy may have its versions from Consul.</summary>
    public static SecretVersion Parse(string version) =>
        version.Split('/', 3) switch
        {
            [var hash, var peers] => new(hash, peers, 0),
            [var hash, var peers, var text] when uint.TryParse(text, CultureInfo.InvariantCulture, out var removals) =>
                new(hash, peers, removals),
            _ => new(version, "", 0),
        };

    public bool Trusts(PeerBundle peer) => Peers.Split(',').Contains(HashPeer(peer), StringComparer.Ordinal);

    /// <summary>Whether this version trusts a peer that the other version does not trust.</summary>
    public bool TrustsMoreThan(SecretVersion other) =>
        Peers.Length > 0
        && Peers != other.Peers
        && Peers.Split(',').Except(other.Peers.Split(','), StringComparer.Ordinal).Any();

    public override string ToString() =>
        this switch
        {
            { Removals: > 0 } => string.Create(CultureInfo.InvariantCulture, $"{Hash}/{Peers}/{Removals}"),
            { Peers.Length: > 0 } => $"{Hash}/{Peers}",
            _ => Hash,
        };

    private static string HashPeer(PeerBundle peer) =>
        Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{peer.Peer}/{peer.TrustDomain}")),
            0,
            PeerHashBytes
        );
}
