using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>Checks the permissions for an operation on all KV entries with a prefix.</summary>
public static class KvPermissions
{
    /// <summary>Deleting a tree requires write permission on every possible key with the prefix.</summary>
    public static RpcError? RequireTreeWrite(this Authorizer permissions, ReadOnlySpan<byte> prefix) =>
        permissions.AllowsPrefix(AclResource.Key, AclAccess.Write, prefix)
            ? null
            : permissions.Denial(AclResource.Key, AclAccess.Write, prefix);

    /// <summary>
    /// Without <c>enable_key_list_policy</c> everyone may list, and gets the keys that the token may read.
    /// </summary>
    public static RpcError? RequireKeyList(
        this Authorizer permissions,
        ReadOnlySpan<byte> prefix,
        AclSettings settings
    ) => settings.EnableKeyListPolicy ? permissions.Require(AclResource.Key, AclAccess.List, prefix) : null;
}
