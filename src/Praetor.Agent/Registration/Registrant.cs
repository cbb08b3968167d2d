using Praetor.Acl.Authorizer;

namespace Praetor.Agent.Registration;

/// <summary>The client that registers a service or check.</summary>
/// <param name="Token">The secret with which the catalog is written, unless the definition has its own.</param>
public sealed record Registrant(string Token)
{
    /// <summary>Whose quota is used; empty for no limit. It does not follow the token of a definition, which can be any text.</summary>
    internal string Account { get; init; } = "";

    public static Registrant Of(string token, Authorizer rights) =>
        new(token) { Account = rights.AllowsEverything ? "" : rights.AccessorId };
}
