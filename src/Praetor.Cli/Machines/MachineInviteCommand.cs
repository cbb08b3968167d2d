using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Machines;
using Praetor.RestClient;

namespace Praetor.Cli.Machines;

/// <summary>Prints a new join token: <c>machine invite</c>.</summary>
internal sealed class MachineInviteCommand : ApiCommand
{
    private readonly GoFlag<bool> _forServers;
    private readonly GoFlag<long> _count;
    private readonly GoFlag<GoDuration> _lifetime;
    private readonly GoFlag<string> _directory;

    public MachineInviteCommand()
        : base(HttpFlagKinds.Client)
    {
        _forServers = Flags.AddBool(
            "server",
            false,
            "Creates a join token for servers. Protect it like a management token, because a server can read all data."
        );
        _count = Flags.AddInteger(
            "count",
            0,
            "How many nodes can join with the token, up to 1000. The default is 2 servers or 1000 client agents."
        );
        _lifetime = Flags.AddDuration(
            "ttl",
            Invitations.DefaultLifetime,
            "How long the join token is valid. The minimum is 1m."
        );
        _directory = Flags.AddString(
            "config-dir",
            Invitations.ConfigDir,
            $"The directory that contains the CA certificate {Invitations.CAFile}. A joining machine "
                + "trusts only this CA."
        );
    }

    protected override string Usage => "praetor machine invite [options]";

    protected override string Description =>
        """
            Prints a join token. To add a new machine as a client agent, run
            "praetor join -" there and paste the token. To create a join token, your ACL
            token needs acl:write and agent:read.

                $ praetor machine invite
                $ praetor machine invite -server -count 1
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count > 0)
        {
            throw new CommandException("Should have no non-flag arguments.");
        }

        if (_lifetime.Value == GoDuration.Zero)
        {
            throw new CommandException("A join token must expire: -ttl cannot be 0.");
        }

        if (_count.Value is < 0 or > MachineTokens.CountMax)
        {
            throw new CommandException("-count must be between 1 and 1000.");
        }

        return RequestAsync(
            context,
            "Error creating the join token",
            async client =>
            {
                var token = await new Invitations(client, CACertificates()).CreateAsync(
                    _forServers.Value,
                    _count.Value == 0 ? null : (int)_count.Value,
                    _lifetime.Value,
                    cancellationToken
                );
                context.Output.WriteLine(token.Text);
                return ExitCodes.Success;
            }
        );
    }

    private string CACertificates()
    {
        var path = Path.Combine(_directory.Value, Invitations.CAFile);
        try
        {
            return HostFile.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(
                $"Error reading the servers' CA certificate: {FileFailure.Opening(path, failure)}\nPass the directory "
                    + "that init or join wrote with -config-dir, and run the command as a user who can read it."
            );
        }
    }
}
