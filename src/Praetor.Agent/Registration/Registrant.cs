using System.Security.Cryptography;
using System.Text;
using Praetor.Acl.Authorizer;

namespace Praetor.Agent.Registration;

/// <summary>The client that registers a service or check.</summary>
/// <param name="Token">The secret with which the catalog is written, unless the definition has its own.</param>
public sealed record Registrant(string Token)
{
    /// <summary>Whose quota is used; empty for no limit. It does not follow the token of a definition, which can be any text.</summary>
    internal string Account { get; init; } = "";

    public static Registrant Of(string token, Authorizer rights) =>
        new(token) { Account = rights.AllowsEverything ? "" : AccountOf(rights) };

    /// <summary>Logins give a service any number of tokens, which share one quota.</summary>
    private static string AccountOf(Authorizer rights)
    {
        if (rights.Token is not { AuthMethod: { Length: > 0 } method })
        {
            return rights.AccessorId;
        }

        // It is persisted, so it must be the same in the next process.
        var rules = Encoding.UTF8.GetBytes(string.Concat(rights.Sources.Select(static it => it.Text)));
        return $"{method}:{Convert.ToHexStringLower(SHA256.HashData(rules), 0, 16)}";
    }
}
