using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Teams;

/// <summary>A command whose first argument is the name of a team. Flags may also follow the arguments.</summary>
internal abstract class TeamCommand() : ApiCommand(HttpFlagKinds.Client)
{
    /// <summary>The text before the error of a failed request.</summary>
    protected abstract string Failure { get; }

    /// <summary>What the arguments are, starting with the team.</summary>
    protected virtual IReadOnlyList<string> Arguments => ["the name of the team"];

    protected sealed override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        List<string> given = [.. arguments.Take(Arguments.Count).TakeWhile(static it => it is not ['-', ..])];
        if (given.Count < Arguments.Count)
        {
            return FailWithHelp(context, $"Pass {string.Join(" and ", Arguments)}.");
        }

        if (ParseFlagsAfter(given.Count, context, arguments) is { } exit)
        {
            return exit;
        }

        return TeamScope.Validate(given[0]) is { } fault
            ? Fail(context, $"{fault}.")
            : await RequestAsync(
                context,
                Failure,
                client => RunAsync(context, client, new TeamScope(given[0]), given, cancellationToken)
            );
    }

    protected abstract Task<int> RunAsync(
        CommandContext context,
        ApiClient client,
        TeamScope team,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    );
}
