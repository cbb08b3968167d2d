using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl;

/// <summary>Sets a token that an agent uses itself: <c>acl set-agent-token</c>.</summary>
internal sealed class SetAgentTokenCommand : AclCommand
{
    protected override string Usage => "praetor acl set-agent-token [options] TYPE TOKEN";

    protected override string Description =>
        """
            Sets an ACL token that the agent itself uses. TYPE is default, agent,
            recovery, replication, config_file_service_registration or dns. TOKEN is the
            secret, @FILE, or - for standard input.

            The agent keeps the token after a restart only if acl.enable_token_persistence
            is true.

                $ praetor acl set-agent-token agent @agent.token
            """;

    protected override bool TakesArguments => true;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var (type, source) = Flags.Arguments switch
        {
            [] => throw new CommandException("Error! Missing TYPE and TOKEN arguments"),
            [var only] => throw new CommandException(
                ParseKind(only) is null ? "Error! Missing TYPE argument" : "Error! Missing TOKEN argument"
            ),
            [var first, var second] => (first, second),
            var all => throw new CommandException($"Error! Too many arguments: expected 2 got {all.Count}"),
        };
        var kind = ParseKind(type) ?? throw new CommandException("Unknown token type");
        var secret = await call.LoadReplacementAsync(source, "Error reading provided token", cancellationToken);
        await call
            .Api.SetAgentTokenAsync(kind, secret.Trim(), cancellationToken)
            .OrFailAsync($"Failed to set ACL token {GoQuote.Quote(type)}");
        return $"ACL token {GoQuote.Quote(type)} set successfully";
    }

    private static string? ParseKind(string type) =>
        type switch
        {
            "recovery" or "agent_recovery" => "agent_recovery",
            "default" or "agent" or "replication" or "config_file_service_registration" or "dns" => type,
            _ => null,
        };
}
