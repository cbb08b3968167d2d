using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Machines;
using Praetor.RestClient;

namespace Praetor.Cli.Machines;

/// <summary>Deletes a join token, or the token and the records of a machine: <c>machine revoke</c>.</summary>
internal sealed class MachineRevokeCommand : ApiCommand
{
    private readonly GoFlag<bool> _force;

    public MachineRevokeCommand()
        : base(HttpFlagKinds.Client) =>
        _force = Flags.AddBool(
            "force",
            false,
            "Revokes a machine even if its agent is running. Its services disappear from the catalog."
        );

    protected override string Usage => "praetor machine revoke [options] NAME|TOKEN";

    protected override string Description =>
        """
            Revokes a join token or a machine.

            If you revoke a join token, the machines that have already joined with it stay
            in the cluster. Pass - to read the join token from standard input.

            If you revoke a machine, the command deletes its agent's ACL token, and every
            other token whose only permission is the machine's node identity. It also
            removes the machine from the member list and the catalog. This requires
            acl:write, operator:write and node:write. Stop the machine's agent first, or
            pass -force.

                $ praetor machine revoke web-3
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments is not [var subject]
            ? Task.FromResult(FailWithHelp(context, "Pass exactly one machine name or join token."))
            : RequestAsync(
                context,
                "Error revoking",
                async client =>
                {
                    context.Output.WriteLine(
                        await JoinTokenArgument.ReadAsync(context, subject, cancellationToken) is { } token
                            ? await RevokeAsync(client, token, cancellationToken)
                            : await RevokeAsync(client, NameCase.Lower(subject), cancellationToken)
                    );
                    return ExitCodes.Success;
                }
            );

    private static async Task<string> RevokeAsync(
        ApiClient client,
        JoinToken token,
        CancellationToken cancellationToken
    )
    {
        await client.Acl.Tokens.DeleteAsync(
            MachineTokens.DeriveJoinAccessor(token.Secret, token.IsForServers),
            cancellationToken
        );
        return "Revoked the join token.";
    }

    /// <summary>
    /// Each step is skipped if it is done, so that the command can be repeated once the machine is stopped.
    /// </summary>
    private async Task<string> RevokeAsync(ApiClient client, string node, CancellationToken cancellationToken)
    {
        var members = await client.Agent.MembersAsync(segment: "", ofWan: false, filter: "", cancellationToken);
        if (!_force.Value && members.Any(it => it.Status == RequestAdvice.Alive && NameCase.Same(it.Name, node)))
        {
            throw new CommandException(
                $"The node {node} was not revoked, because it is running, and would lose its services. Stop its agent, "
                    + "and wait until `praetor members` no longer shows it as alive. To revoke it anyway, pass -force."
            );
        }

        var datacenter = members is [var any, ..] ? any.Tags?.GetValueOrDefault("dc") : null;
        var hasToken = await NodeTokens.DeleteAsync(client, node, datacenter ?? "", cancellationToken);
        if (members.FirstOrDefault(it => NameCase.Same(it.Name, node)) is { } member)
        {
            await client.Agent.ForceLeaveAsync(member.Name, forgets: true, ofWan: false, cancellationToken);
        }
        else if (!hasToken)
        {
            throw new CommandException("The argument is neither the name of a machine nor a complete join token.");
        }

        await client.Catalog.DeregisterAsync(new() { Node = node }, cancellationToken);
        return hasToken
            ? $"Revoked {node}. It still has the gossip key, the DNS token, the tokens of its services and, if it was "
                + "a server, the CA's private key.\nIf the "
                + "machine was stolen, see \"If a node was stolen or compromised\" in docs/howto/remove-a-node.md."
            : $"Removed {node}. No ACL token was deleted, because the machine had no token from a join.";
    }
}
