using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>The errors of requests that manage ACL objects.</summary>
public static class AclErrors
{
    public const string BootstrapDone = "ACL bootstrap no longer allowed";

    public const string TokenConflict = "The token was changed by another request at the same time";

    /// <summary>Begins the error of a login whose auth method does not exist.</summary>
    public const string MissingPrefix = WellKnownErrors.AclNotFound + ": ";

    internal const string MissingSuffix = " does not exist: " + WellKnownErrors.AclNotFound;

    /// <summary>The token, policy or other object that a request names does not exist.</summary>
    public static RpcError Missing(string kind) => new(RpcErrorCode.AclObjectNotFound, kind + MissingSuffix);
}
