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

    /// <param name="request">Calls <c>Machine.Repair</c>.</param>
    /// <param name="report">Gets the lines for the user.</param>
    public async Task<SetUpResult> RunAsync(Func<RepairedNode, Task<Admission>> request, Action<string> report)
    {
        var isEdited = !files.CompareNode(existing, new Differences()).IsEmpty;
        var wanted = isEdited ? files.PreviewNode(existing) : existing;
        MachineFiles.RequireOwnAddress(wanted.Addresses.Bind);
        await files.RequireWritableAsync();
        using var held = files.TryLockData();
        var isRunning = held is null;
        var saved = new SavedMembership(_disk);
        var admission = await request(
            new()
            {
                AgentToken = existing.Acl.Agent,
                NodeId = NodeIdentity.Read(_disk) ?? "",
                RaftClusterId = existing.Node.Server ? ReadServerClusterId() : "",
                Address = (isRunning ? existing : wanted).Addresses.Advertise.ToString(),
                IsDryRun = isRunning,
            }
        );
        var hasNewToken = admission.AgentToken.Length == 0 || admission.AgentToken != existing.Acl.Agent;
        if (!hasNewToken && !isEdited && saved.Matches(admission))
        {
            return SetUpResult.Unchanged;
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

        await files.WriteSecretsAsync(admission);
        if (files.Load().Acl.Agent != admission.AgentToken)
        {
            throw new CommandException(
                $"Another file in {files.ConfigDir} overrides the new agent token. Remove acl.tokens.agent from that file, and run this command again."
            );
        }
    }
}
