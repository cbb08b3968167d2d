using Praetor.Acl.Authorizer;
using Praetor.Model.PreparedQueries;

namespace Praetor.Server.PreparedQueries;

/// <summary>What a caller sees of a prepared query.</summary>
internal static class QueryDisclosure
{
    /// <summary>The query, without the secret of its token unless the caller may see the secrets of tokens.</summary>
    public static PreparedQuery For(this PreparedQuery query, Authorizer permissions) =>
        query.Token.Length == 0 || permissions.CanSeeTokens() ? query : query with { Token = QueryRules.HiddenToken };
}
