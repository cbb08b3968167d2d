using Praetor.Acl.Tokens;
using Praetor.Agent.Tokens;
using Praetor.Foundation.Storage;
using Praetor.Model.Machines;

namespace Praetor.Agent.Membership;

/// <summary>
/// The files in an agent's data directory that <c>join -repair</c> reads and replaces. Each method throws a
/// <see cref="StorageException"/> if the disk fails.
/// </summary>
public sealed class SavedMembership(IDisk disk)
{
    /// <summary>Whether the agent would start with the agent token and the gossip keys of the admission.</summary>
    public bool Matches(Admission admission) =>
        (TokenFile.Read(disk)?.GetValueOrDefault(AgentTokenKind.Agent) ?? admission.AgentToken) == admission.AgentToken
        && HasKeys(admission.GossipKeys ?? []);

    /// <summary>
    /// Saves the gossip keys and the servers. Also drops an agent token from <c>acl set-agent-token</c>, which would
    /// override the configured token. The agent must be stopped.
    /// </summary>
    public async Task ReplaceAsync(Admission admission, bool isServer)
    {
        await KnownServers.SaveAsync(disk, admission.Servers ?? []);
        if (TokenFile.Read(disk) is { } tokens && tokens.Remove(AgentTokenKind.Agent))
        {
            await TokenFile.WriteAsync(disk, tokens);
        }

        await AgentPools.SaveKeysAsync(disk, admission.GossipKeys ?? [], isServer);
    }

    /// <summary>
    /// Drops the agent token and the recovery token from <c>acl set-agent-token</c>, which would override the configured
    /// tokens. A running agent notices that at its next reload.
    /// </summary>
    /// <returns>The dropped recovery token, or null.</returns>
    public async Task<string?> DropOwnTokensAsync()
    {
        var tokens = TokenFile.Read(disk) ?? [];
        var recovery = tokens.GetValueOrDefault(AgentTokenKind.AgentRecovery);
        if (tokens.Remove(AgentTokenKind.Agent) || recovery is not null)
        {
            tokens.Remove(AgentTokenKind.AgentRecovery);
            await TokenFile.WriteAsync(disk, tokens);
        }

        return recovery;
    }

    /// <summary>An agent without a keyring file fetches the keys at its start.</summary>
    private bool HasKeys(IReadOnlyList<string> keys)
    {
        if (!disk.FileExists(AgentPools.LanKeyring))
        {
            return true;
        }

        var saved = Array.ConvertAll(KeyringFile.Read(disk, AgentPools.LanKeyring), Convert.ToBase64String);
        return saved[0] == keys[0] && saved.ToHashSet(StringComparer.Ordinal).SetEquals(keys);
    }
}
