using Praetor.Model.Acl;

namespace Praetor.Acl.Tokens;

/// <summary>The token that applies to requests without a token.</summary>
public static class AnonymousToken
{
    public const string AccessorId = ReservedAclIds.AnonymousAccessor;
    public const string Secret = "anonymous";
}
