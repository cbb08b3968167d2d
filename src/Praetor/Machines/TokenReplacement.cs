using System.Net;
using Praetor.Agent.Membership;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Model.Machines;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>
/// The host's part of <c>join -repair -new-token</c>: docs/internals/machines.md. The node chooses its next secret, and
/// saves it before the leader revokes the old one. Any later repair can therefore finish a command that was killed.
/// </summary>
internal sealed class TokenReplacement(MachineFiles files, AgentConfig existing, SavedMembership saved)
{
    private (string AgentToken, string OldRecoveryToken)? _pending = files.ReadPendingTokens();

    /// <summary>Empty unless a replacement is unfinished.</summary>
    public string NextAgentToken => _pending?.AgentToken ?? "";

    /// <summary>
    /// Keeps the secret of an earlier attempt only if the leader may have accepted it. Such a secret can be old, and
    /// every copy of the configuration directory has it.
    /// </summary>
    /// <param name="findToken">Asks the leader for the node's valid agent token. An empty token means none.</param>
    public async Task BeginAsync(Func<Task<Admission>> findToken)
    {
        if (_pending is null || ((await findToken()).AgentToken is { Length: > 0 } valid && valid != NextAgentToken))
        {
            // Guid.NewGuid uses the system's cryptographic random number generator.
            _pending = (Guid.NewGuid().ToString(), existing.Acl.AgentRecovery);
            await files.WritePendingTokensAsync(_pending.Value.AgentToken, _pending.Value.OldRecoveryToken);
        }
    }

    /// <summary>Installs the next secret if the leader has accepted it. Returns whether the node has a new token.</summary>
    public async Task<bool> FinishAsync(Admission admission, bool isRunning, CancellationToken cancellationToken)
    {
        // The empty reply to a dry run does not say whether the next secret is valid.
        if (_pending is not var (next, oldRecoveryToken) || admission.AgentToken.Length == 0)
        {
            return false;
        }

        if (admission.AgentToken != next)
        {
            files.DeletePendingTokens();
            return false;
        }

        if (existing.Acl.Agent != next)
        {
            await files.ReplaceSecretsAsync(admission);
        }

        var config = files.Load();
        var persisted = await saved.DropOwnTokensAsync();
        if (isRunning)
        {
            await ReloadAsync(config, persisted ?? oldRecoveryToken, cancellationToken);
        }

        // No server knows a recovery token, so `revoke-older` could not end the old one later.
        if (config.Acl.AgentRecovery == oldRecoveryToken)
        {
            throw new CommandException(
                $"The agent token is new, but the old recovery token still works, because another file in {files.ConfigDir} sets it. Remove acl.tokens.agent_recovery from that file, and run this command again."
            );
        }

        files.DeletePendingTokens();
        return true;
    }

    private static async Task ReloadAsync(
        AgentConfig config,
        string oldRecoveryToken,
        CancellationToken cancellationToken
    )
    {
        var agent = new OwnAgent(config, TimeProvider.System);
        try
        {
            try
            {
                await agent.ReloadAsync(oldRecoveryToken, cancellationToken);
            }
            catch (ApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
            {
                // The agent has read the new file already, for example because of auto_reload_config.
                await agent.ReloadAsync(config.Acl.AgentRecovery, cancellationToken);
            }
        }
        catch (ApiException failure)
        {
            throw new CommandException(
                $"The new agent token is saved, but the agent was not reloaded: {failure.Message}\nRestart the agent, and run this command again."
            );
        }
    }
}
