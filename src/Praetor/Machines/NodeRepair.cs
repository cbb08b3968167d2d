using Praetor.Agent.Membership;
using Praetor.Cli.Running;
using Praetor.Composition;
using Praetor.Configuration;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Storage;
using Praetor.Model.Machines;
using Praetor.Platform.Storage;

namespace Praetor.Machines;

/// <summary>
/// The steps of <c>join -repair</c>: docs/internals/machines.md. They never touch the node's services and checks, its
/// Raft cluster ID or a server's Raft data.
/// </summary>
/// <param name="files">Has the name and the address that the node should get.</param>
/// <param name="existing">The configuration before the repair.</param>
internal sealed class NodeRepair(MachineFiles files, AgentConfig existing)
{
    private readonly FileDisk _disk = new(files.DataDir);

    /// <summary>Whether the node gets a new agent token even if its token is valid. A running agent is only reloaded.</summary>
    public bool ReplacesToken { get; init; }

    /// <param name="request">Calls <c>Machine.Repair</c>.</param>
    /// <param name="report">Gets the lines for the user.</param>
    public async Task<SetUpResult> RunAsync(
        Func<RepairedNode, Task<Admission>> request,
        Action<string> report,
        CancellationToken cancellationToken
    )
    {
        var isEdited = !files.CompareNode(existing, new Differences()).IsEmpty;
        if (isEdited && ReplacesToken)
        {
            throw new CommandException("Do not change -node or -bind together with -new-token. Nothing was changed.");
        }

        var wanted = isEdited ? files.PreviewNode(existing) : existing;
        MachineFiles.RequireOwnAddress(wanted.Addresses.Bind);
        await files.RequireWritableAsync();
        using var held = files.TryLockData();
        var isRunning = held is null;
        var saved = new SavedMembership(_disk);
        var replacement = new TokenReplacement(files, existing, saved);
        var node = new RepairedNode
        {
            AgentToken = existing.Acl.Agent,
            NodeId = NodeIdentity.Read(_disk) ?? "",
            RaftClusterId = existing.Node.Server ? ReadServerClusterId() : "",
            Address = (isRunning ? existing : wanted).Addresses.Advertise.ToString(),
            IsDryRun = isRunning,
            NextAgentToken = replacement.NextAgentToken,
        };
        if (ReplacesToken)
        {
            await replacement.BeginAsync(() => request(node with { IsDryRun = true }));
            node = node with { NextAgentToken = replacement.NextAgentToken, ReplacesToken = true };
        }

        var admission = await request(node);
        var isReplaced = await replacement.FinishAsync(admission, isRunning, cancellationToken);
        if (ReplacesToken && !admission.HasNewToken)
        {
            throw new CommandException("The leader cannot replace agent tokens. Upgrade all servers to Praetor 1.1.");
        }

        if (isReplaced)
        {
            report($"{files.Node} has a new agent token and a new recovery token. The old tokens are revoked.");
        }

        var hasNewToken =
            !isReplaced && (admission.AgentToken.Length == 0 || admission.AgentToken != existing.Acl.Agent);
        if (!hasNewToken && !isEdited && saved.Matches(admission))
        {
            var replaced = isRunning ? SetUpResult.Reloaded : SetUpResult.Ready;
            return isReplaced ? replaced : SetUpResult.Unchanged;
        }

        if (isRunning)
        {
            return SetUpResult.MustStopAgent;
        }

        // The name is written last. If the command is killed before that, the next run finds that the new token is
        // valid for the new name, and finishes the repair.
        if (hasNewToken)
        {
            await ReplaceIdentityAsync(admission);
        }

        await saved.ReplaceAsync(admission, existing.Node.Server);
        if (isEdited)
        {
            await files.WriteNodeAsync();
        }

        report(
            $"Repaired {files.Node}. It has {(hasNewToken ? "a new agent token and " : "")}the current gossip keys."
        );
        if (files.Node != existing.Node.Name)
        {
            report($"If this host is a clone, its original keeps the name {existing.Node.Name}.");
            report("Otherwise, revoke the old name on a server.");
        }

        return SetUpResult.Ready;
    }

    private string ReadServerClusterId() =>
        ReplacedFile.ReadText(_disk, "raft/cluster-id", 2 * RaftClusterId.Length)?.Trim() ?? "";

    private async Task ReplaceIdentityAsync(Admission admission)
    {
        // Any client agent may be a clone, whose original still uses the node ID. A server's node ID is its Raft ID.
        if (!existing.Node.Server)
        {
            NodeIdentity.Forget(_disk);
        }

        await files.ReplaceSecretsAsync(admission);
    }
}
