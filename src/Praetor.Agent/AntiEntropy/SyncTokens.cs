using Praetor.Agent.Local;
using Praetor.Agent.Registration;

namespace Praetor.Agent.AntiEntropy;

/// <summary>The ACL tokens that the agent uses for entries that have no token.</summary>
/// <param name="Default">Used when no more specific token is set.</param>
/// <param name="Agent">For the agent's own requests; empty for the default one.</param>
/// <param name="FileRegistration">For services and checks of configuration files; empty for the default one.</param>
public sealed record SyncTokens(string Default, string Agent, string FileRegistration)
{
    /// <summary>Whether ACLs are enabled, in which case a token may have access to only a part of the node.</summary>
    public bool AreEnforced { get; init; }

    /// <summary>The token of the agent itself.</summary>
    public string OwnToken => Agent.Length > 0 ? Agent : Default;

    /// <summary>The token an entry is registered with.</summary>
    public string Get(ServiceEntry entry) => Get(entry.Token, entry.Source);

    /// <summary>The token for a check. Node maintenance that the leader requested uses the agent token.</summary>
    public string Get(CheckEntry entry) =>
        entry is { Token: "", Check: { CheckID: Maintenance.NodeCheckId, ServiceID: "" } }
            ? OwnToken
            : Get(entry.Token, entry.Source);

    private string Get(string token, EntrySource source) =>
        token.Length > 0 ? token
        : source == EntrySource.File && FileRegistration.Length > 0 ? FileRegistration
        : Default;
}
