using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Machines;

/// <summary>
/// The command <c>settings dns</c>, which sets what DNS may read. It is not in Praetor.Cli, because it needs the ACL
/// rule parser.
/// </summary>
internal sealed class SettingsDnsCommand : ApiCommand
{
    private readonly GoFlag<string> _policy;

    public SettingsDnsCommand()
        : base(HttpFlagKinds.Client) =>
        _policy = Flags.AddString(
            "policy",
            "",
            "The `name` of an ACL policy that limits what DNS finds. The policy may only read nodes, services and "
                + "prepared queries. By default, DNS finds all of them."
        );

    protected override string Usage => "praetor settings dns [options] on|off";

    protected override string Description =>
        """
            Creates or deletes the read-only ACL token with which agents answer DNS
            queries. Every agent that was set up with "init" or "join" gets the token from
            the servers, unless the agent has its own acl.tokens.dns. This command
            requires acl:write.

                $ praetor settings dns on
                $ praetor settings dns -policy public-services on
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not ["on" or "off"] || (arguments[0] == "off" && _policy.IsSet))
        {
            throw new CommandException("Pass either \"on\" after the options, or \"off\" without -policy.");
        }

        return RequestAsync(
            context,
            "Error changing the DNS token",
            async client =>
            {
                var setting = new DnsSetting(client);
                var outcome =
                    arguments[0] == "on"
                        ? await setting.TurnOnAsync(_policy.Value, cancellationToken)
                        : await setting.TurnOffAsync(cancellationToken);
                return outcome.Print(context);
            }
        );
    }
}
