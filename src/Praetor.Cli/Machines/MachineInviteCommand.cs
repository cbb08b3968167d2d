using Praetor.Cli.Running;
using Praetor.Client;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Machines;

namespace Praetor.Cli.Machines;

/// <summary>Prints a new join token: <c>machine invite</c>.</summary>
internal sealed class MachineInviteCommand : AgentAskingCommand
{
    private readonly GoFlag<bool> _forServers;
    private readonly GoFlag<long> _count;
    private readonly GoFlag<GoDuration> _lifetime;
    private readonly GoFlag<string> _folder;

    public MachineInviteCommand()
        : base(HttpFlagKinds.Client)
    {
        _forServers = Flags.AddBool(
            "server",
            false,
            "Admits servers. Such a token is worth as much as a management token."
        );
        _count = Flags.AddInteger(
            "count",
            0,
            "How many nodes the token admits, up to 1000. The default is 2 servers or 1000 client agents."
        );
        _lifetime = Flags.AddDuration("ttl", Invitations.DefaultLifetime, "How long the token is valid; at least 1m.");
        _folder = Flags.AddString(
            "config-dir",
            Invitations.ConfigFolder,
            $"The folder with {Invitations.AuthorityFile}, which the token pins."
        );
    }

    protected override string Usage => "consul machine invite [options]";

    protected override string Description =>
        "Prints a token with which machines join as client agents: praetor join TOKEN.\nIt needs acl:write and agent:read.";

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments.Count > 0 ? throw new CommandException("Should have no non-flag arguments.")
        : _lifetime.Value == GoDuration.Zero ? throw new CommandException("A join token must expire: -ttl cannot be 0.")
        : _count.Value is < 0 or > MachineTokens.CountMax
            ? throw new CommandException("-count must be between 1 and 1000.")
        : AskAsync(
            context,
            "Error creating the join token",
            async client =>
            {
                var token = await new Invitations(client, Authorities()).CreateAsync(
                    _forServers.Value,
                    _count.Value == 0 ? null : (int)_count.Value,
                    _lifetime.Value,
                    cancellationToken
                );
                context.Output.WriteLine(token.Text);
                return ExitCodes.Success;
            }
        );

    private string Authorities()
    {
        var path = Path.Combine(_folder.Value, Invitations.AuthorityFile);
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(
                $"Error reading the servers' authority: {FileFailure.Opening(path, failure)}\nRun this as a user who may read the folder that init or join has written, and name it with -config-dir."
            );
        }
    }
}
