using System.Globalization;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Model.Machines;

/// <summary>
/// Join tokens and machines are stored as ordinary ACL tokens, and recognised by their accessors. Only a caller with
/// <c>acl:write</c> can choose an accessor, and neither an update nor a clone can take one over.
/// </summary>
public static class MachineTokens
{
    /// <summary>The most machines that one join token admits, so that its bearer cannot fill the state.</summary>
    public const int CountMax = 1000;

    // Each server gets the private key of the servers' CA. Two more servers complete the usual cluster.
    private const int ServersDefault = 2;

    public static string GetRole(bool isServer) => isServer ? "server" : "client";

    /// <summary>The accessor that makes a secret a join token for one role.</summary>
    public static string DeriveJoinAccessor(string secret, bool isServer) =>
        UuidText.Derive($"join/{GetRole(isServer)}/{secret}");

    /// <summary>Derives the accessor from the node name, so that each name is admitted only once.</summary>
    public static string DeriveAgentAccessor(string node) => UuidText.Derive($"machine/{NameCase.Lower(node)}");

    /// <summary>Creates the ACL token that the servers store for a join token.</summary>
    /// <param name="secret">The secret in the token's text.</param>
    /// <param name="isServer">Whether the token admits servers instead of client agents.</param>
    /// <param name="lifetime">The time after which the token expires.</param>
    /// <param name="count">How many machines the token admits; null for the default of the role.</param>
    public static AclToken CreateJoinToken(string secret, bool isServer, GoDuration lifetime, int? count = null) =>
        new()
        {
            AccessorID = DeriveJoinAccessor(secret, isServer),
            SecretID = secret,
            Description = string.Create(
                CultureInfo.InvariantCulture,
                $"Join token for {GetRole(isServer)}s, admits {count ?? DefaultCount(isServer)}"
            ),
            Local = true,
            ExpirationTtl = lifetime,
        };

    /// <summary>
    /// How many machines a stored join token admits: the number after "admits" in its description, or else the default
    /// of the role. An operator may have added a remark to the description.
    /// </summary>
    public static int ReadCount(AclToken join, bool isServer)
    {
        var rest = join.Description.Split("admits ", 2) is [_, var after] ? after : "";
        var digits = string.Concat(rest.TakeWhile(char.IsAsciiDigit));
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? Math.Min(count, CountMax)
            : DefaultCount(isServer);
    }

    /// <summary>The agent token of a machine, still without a secret.</summary>
    public static AclToken CreateAgentToken(AclNodeIdentity identity, string description) =>
        new()
        {
            AccessorID = DeriveAgentAccessor(identity.NodeName),
            Description = description,
            Local = true,
            NodeIdentities = [identity],
        };

    /// <summary>
    /// Whether a token's only permission is the identity of this node. An operator may have created such a token by
    /// hand. It belongs to the node like the token from the join, and keeps the node's name reserved.
    /// </summary>
    public static bool HasOnlyIdentity(AclToken token, string node, string datacenter) =>
        token
            is {
                Policies: null or [],
                Roles: null or [],
                ServiceIdentities: null or [],
                TemplatedPolicies: null or [],
                NodeIdentities: [var identity],
            }
        && NameCase.Same(identity.NodeName, node)
        && identity.Datacenter == datacenter;

    private static int DefaultCount(bool isServer) => isServer ? ServersDefault : CountMax;
}
