using System.Text;
using Org.BouncyCastle.Crypto.Digests;

namespace Praetor.Model.Acl;

/// <summary>
/// The hashes of tokens, policies and roles: BLAKE2b-256 over their fields, joined without separators. The order is the
/// one that gives the hashes in the recordings of Consul. Replication copies a hash with its record and compares the
/// two copies.
/// </summary>
public static class AclHashes
{
    public static AclPolicy Hashed(this AclPolicy policy) =>
        policy with
        {
            Hash = Compute([policy.Name, policy.Description, policy.Rules, .. policy.Datacenters ?? []]),
        };

    public static AclRole Hashed(this AclRole role) =>
        role with
        {
            Hash = Compute([role.Name, role.Description, .. Ids(role.Policies), .. Identities(role)]),
        };

    public static AclToken Hashed(this AclToken token) =>
        token with
        {
            Hash = Compute([
                token.Description,
                token.Local ? "local" : "global",
                .. Ids(token.Policies),
                .. Ids(token.Roles),
                .. Identities(token),
            ]),
        };

    private static IEnumerable<string> Ids(IReadOnlyList<AclLink>? links) => (links ?? []).Select(link => link.ID);

    private static string[] Identities(IAclGrants grants) =>
        [
            .. (grants.ServiceIdentities ?? []).Select(it => it.ServiceName + string.Concat(it.Datacenters ?? [])),
            .. (grants.NodeIdentities ?? []).Select(it => it.NodeName + it.Datacenter),
            .. (grants.TemplatedPolicies ?? []).Select(it =>
                it.TemplateID + it.TemplateVariables?.Name + string.Concat(it.Datacenters ?? [])
            ),
        ];

    private static byte[] Compute(string[] fields)
    {
        var digest = new Blake2bDigest(256);
        var hash = new byte[digest.GetDigestSize()];
        digest.BlockUpdate(Encoding.UTF8.GetBytes(string.Concat(fields)));
        digest.DoFinal(hash);
        return hash;
    }
}
