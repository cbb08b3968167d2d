using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>The errors of requests that manage ACL objects.</summary>
public static class AclErrors
{
    public const string BootstrapDone = "ACL bootstrap no longer allowed";

    public const string TokenConflict = "The token was changed by another request at the same time";

    /// <summary>The prefix of the error for a login whose auth method does not exist.</summary>
    public const string MissingPrefix = WellKnownErrors.AclNotFound + ": ";

    internal const string MissingSuffix = " does not exist: " + WellKnownErrors.AclNotFound;

    /// <summary>Returns the error for a request that names a missing token, policy or other object.</summary>
    public static RpcError Missing(string kind) => new(RpcErrorCode.AclObjectNotFound, kind + MissingSuffix);
}
