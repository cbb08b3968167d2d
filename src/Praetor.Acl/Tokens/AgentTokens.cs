namespace Praetor.Acl.Tokens;

/// <summary>
/// The current token secrets for the agent's own requests. The process shares one thread-safe instance.
/// </summary>
public sealed class AgentTokens
{
    private readonly string?[] _secrets = new string?[(int)AgentTokenKind.Dns + 1];

    /// <summary>The secret of a kind; empty if none is set.</summary>
    public string this[AgentTokenKind kind] => Volatile.Read(ref _secrets[(int)kind]) ?? "";

    public void Set(AgentTokenKind kind, string secret) => Volatile.Write(ref _secrets[(int)kind], secret);
}

/// <summary>The keys under <c>acl.tokens</c> that can change while the agent runs.</summary>
public enum AgentTokenKind
{
    Default,
    Agent,
    AgentRecovery,
    Replication,
    ConfigFileRegistration,
    Dns,
}
