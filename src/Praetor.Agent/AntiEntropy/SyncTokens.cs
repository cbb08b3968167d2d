using Praetor.Agent.Local;
using Praetor.Agent.Registration;

namespace Praetor.Agent.AntiEntropy;

/// <summary>The tokens the agent presents where an entry has none of its own.</summary>
/// <param name="Default">For all that have no token of their own.</param>
/// <param name="Agent">For the agent's own requests; empty for the default one.</param>
/// <param name="FileRegistration">For services and checks of configuration files; empty for the default one.</param>
public sealed record SyncTokens(string Default, string Agent, string FileRegistration)
{
    /// <summary>Whether access control is on, so that each token may read and write only a part of the node.</summary>
    public bool AreEnforced { get; init; }

    /// <summary>The token of the agent itself.</summary>
    public string OwnToken => Agent.Length > 0 ? Agent : Default;

    /// <summary>The token an entry is registered with.</summary>
    public string Of(ServiceEntry entry) => Of(entry.Token, entry.Source);

    /// <summary>
    /// The token an entry is registered with. Maintenance that the leader ordered for the node has none.
    /// </summary>
    public string Of(CheckEntry entry) =>
        entry is { Token: "", Check: { CheckID: Maintenance.NodeCheckId, ServiceID: "" } }
            ? OwnToken
            : Of(entry.Token, entry.Source);

    private string Of(string token, EntrySource source) =>
        token.Length > 0 ? token
        : source == EntrySource.File && FileRegistration.Length > 0 ? FileRegistration
        : Default;
}
