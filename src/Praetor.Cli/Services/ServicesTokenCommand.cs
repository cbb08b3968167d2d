using Praetor.Cli.Running;
using Praetor.Cli.Teams;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Services;

/// <summary>Creates the token with which <c>services add</c> runs on another host: <c>services token</c>.</summary>
internal sealed class ServicesTokenCommand : ApiCommand
{
    private readonly GoFlag<string> _id;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<bool> _rotates;

    public ServicesTokenCommand()
        : base(HttpFlagKinds.Client)
    {
        _id = Flags.AddString("id", "", "The ID of the instance. The default is the service name.");
        _node = Flags.AddString("node", "", "The `name` of the node on which the instance will run. Required.");
        _rotates = ServiceTokens.AddRotateFlag(Flags);
    }

    protected override string Usage => "praetor services token NAME [options]";

    protected override string Description =>
        """
            Creates an ACL token for one instance of a service, and prints its secret.
            "services add" needs only that token, so your own token stays off the host of
            the service. Run this command on a server or on your own computer, against an
            agent in the service's datacenter. It requires acl:write and agent:read, or the
            role team-TEAM-admin of the service's team.

            The node and the ID label the token, so that you can find and delete it later.
            They do not limit where the token works. If the token exists already, the
            command prints the same secret again.

            To replace a token, create a second one with -rotate, and run "services update"
            with it on the service's host. Without -rotate, the command then prints the
            newer token.

                $ praetor services token web -node app-1
                $ praetor services token web -node app-1 -rotate
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var name, ..])
        {
            return FailWithHelp(context, "Pass the name of the service.");
        }

        if (ParseFlagsAfter(1, context, arguments) is { } exit)
        {
            return exit;
        }

        if (_node.Value.Length == 0)
        {
            return Fail(context, "Pass -node with the name of the node on which the service will run.");
        }

        var service = new NewService { Name = name, Id = _id.Value.Length > 0 ? _id.Value : name };
        return service.Fault() is { } fault
            ? Fail(context, fault)
            : await RequestAsync(
                context,
                "Error creating the ACL token",
                async client =>
                {
                    var outcome =
                        await TeamServices.TryCreateTokenAsync(
                            client,
                            service,
                            _node.Value,
                            _rotates.Value,
                            cancellationToken
                        )
                        ?? await ServiceTokens.CreateForNodeAsync(
                            client,
                            SetupKind.Service,
                            service.Id,
                            service,
                            _node.Value,
                            _rotates.Value,
                            cancellationToken
                        );
                    return outcome.Print(context);
                }
            );
    }
}
