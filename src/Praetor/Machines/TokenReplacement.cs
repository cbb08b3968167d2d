using System.Net;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Model.Machines;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>
/// The host's part of <c>join -repair -new-token</c>: docs/internals/machines.md. The node chooses its next secret, and
/// saves it before the leader revokes the old one. Any later repair can therefore finish a command that was killed.
/// </summary>
internal sealed class TokenReplacement(MachineFiles files, AgentConfig existing)
{
    private (string AgentToken, string OldRecoveryToken)? _pending = files.ReadPendingTokens();

    /// <summary>Empty unless a replacement is unfinished.</summary>
    public string NextAgentToken => _pending?.AgentToken ?? "";

    public async Task BeginAsync()
    {
        if (_pending is null)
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

        var isAccepted = admission.AgentToken == next;
        if (isAccepted && existing.Acl.Agent != next)
        {
            await files.ReplaceSecretsAsync(admission);
        }

        if (isAccepted && isRunning)
        {
            await ReloadAsync(oldRecoveryToken, cancellationToken);
        }

        files.DeletePendingTokens();
        return isAccepted;
    }

    private async Task ReloadAsync(string oldRecoveryToken, CancellationToken cancellationToken)
    {
        var config = files.Load();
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
