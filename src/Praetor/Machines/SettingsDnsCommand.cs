using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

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
                context.Output.WriteLine(await ChangeAsync(client, arguments[0] == "on", cancellationToken));
                return ExitCodes.Success;
            }
        );
    }

    private async Task<string> ChangeAsync(ApiClient client, bool isOn, CancellationToken cancellationToken)
    {
        var setting = new DnsSetting(client);
        if (isOn)
        {
            var policy = await setting.TurnOnAsync(_policy.Value, cancellationToken);
            return $"The cluster's DNS token has the policy {policy}. Agents with machines.use_cluster_dns_token use it.";
        }

        // Validate the user's token first. With a mistyped token, the DNS token would seem to be deleted already.
        await client.Acl.Tokens.ReadAsync("self", new(), cancellationToken);
        await setting.TurnOffAsync(cancellationToken);
        return "The cluster has no DNS token.";
    }
}
