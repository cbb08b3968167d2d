using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>The body of <c>PUT /v1/agent/token/</c>.</summary>
[JsonRecord(GoType = "api.AgentToken")]
public sealed partial record AgentToken
{
    /// <summary>The secret ID of the ACL token. An empty string removes the token from the agent.</summary>
    public string Token { get; init; } = "";
}
