using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>The rights for operations on all keys with a prefix.</summary>
public static class KeyRights
{
    /// <summary>Deleting a tree needs the right to write every key that it could have.</summary>
    public static RpcError? RequireTreeWrite(this Authorizer rights, ReadOnlySpan<byte> prefix) =>
        rights.AllowsPrefix(AclResource.Key, AclAccess.Write, prefix)
            ? null
            : rights.Denial(AclResource.Key, AclAccess.Write, prefix);

    /// <summary>Without <c>enable_key_list_policy</c> everyone may list, and gets the keys that the token may read.</summary>
    public static RpcError? RequireKeyList(this Authorizer rights, ReadOnlySpan<byte> prefix, AclSettings settings) =>
        settings.EnableKeyListPolicy ? rights.Require(AclResource.Key, AclAccess.List, prefix) : null;
}
