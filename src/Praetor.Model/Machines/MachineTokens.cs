using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Model.Machines;

/// <summary>
/// Join tokens and machines are stored as ordinary ACL tokens, and recognised by their accessors. Only a caller with <c>acl:write</c> can choose
/// an accessor, and neither an update nor a clone can take one over.
/// </summary>
public static class MachineTokens
{
    public static string RoleOf(bool isServer) => isServer ? "server" : "client";

    /// <summary>The accessor that makes a secret a join token for one role.</summary>
    public static string AccessorOfJoin(string secret, bool isServer) =>
        UuidText.Derive($"join/{RoleOf(isServer)}/{secret}");

    /// <summary>It follows from the name, so each name is given only once.</summary>
    public static string AccessorOfMachine(string node) => UuidText.Derive($"machine/{NameCase.Lower(node)}");

    /// <summary>What the servers store of a join token.</summary>
    public static AclToken OfJoin(string secret, bool isServer, GoDuration lifetime) =>
        new()
        {
            AccessorID = AccessorOfJoin(secret, isServer),
            SecretID = secret,
            Description = $"Join token for {RoleOf(isServer)}s",
            Local = true,
            ExpirationTtl = lifetime,
        };

    /// <summary>The agent token of a machine, still without a secret.</summary>
    public static AclToken OfMachine(AclNodeIdentity identity, string description) =>
        new()
        {
            AccessorID = AccessorOfMachine(identity.NodeName),
            Description = description,
            Local = true,
            NodeIdentities = [identity],
        };
}
