using Praetor.Acl.Authorizer;
using Praetor.Server.Commands;

namespace Praetor.Server.Requests;

/// <summary>
/// The ACL token of a request, and its permissions. <see cref="RequestPath"/> resolves the token before a method runs,
/// so that no method can forget to do so.
/// </summary>
/// <param name="Method">The method that was called, for logs.</param>
/// <param name="Token">The secret of the token; empty for the anonymous token.</param>
/// <param name="Permissions">
/// What the token allowed when the request arrived. A query that waits runs again when that changes, see
/// <see cref="CallerPermissions"/>.
/// </param>
/// <param name="IsStateConfirmed">
/// Whether this follower has applied everything that was committed when the request arrived, see
/// <see cref="FollowerReads"/>.
/// </param>
internal readonly record struct Caller(string Method, string Token, Authorizer Permissions, bool IsStateConfirmed)
{
    /// <summary>True if the journal is on, the request is a write, and its ACL token was resolved.</summary>
    public bool IsAuthor { get; init; }

    /// <summary>The author of the commands that this request proposes.</summary>
    public CommandAuthor Author =>
        new(IsAuthor ? Permissions.AccessorId : null)
        {
            IsOperator =
                Permissions.Allows(AclResource.Acl, AclAccess.Write, "")
                || Permissions.Allows(AclResource.Operator, AclAccess.Write, ""),
        };
}
