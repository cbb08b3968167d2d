using Praetor.Acl.Authorizer;
using Praetor.Model.PreparedQueries;

namespace Praetor.Server.PreparedQueries;

/// <summary>What a caller sees of a prepared query.</summary>
internal static class QueryDisclosure
{
    /// <summary>Hides the query's token, unless the caller may see token secrets.</summary>
    public static PreparedQuery For(this PreparedQuery query, Authorizer permissions) =>
        query.Token.Length == 0 || permissions.CanSeeTokens() ? query : query with { Token = QueryRules.HiddenToken };
}
