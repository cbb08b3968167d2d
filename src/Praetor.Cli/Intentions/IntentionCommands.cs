using Praetor.Cli.Running;

namespace Praetor.Cli.Intentions;

/// <summary>The entries of the command table below <c>intention</c>.</summary>
internal static class IntentionCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "intention",
                "Allows or denies traffic between services",
                "Shows, creates, deletes and tests intentions: they allow or deny connections between services of the mesh."
            ),
            new(
                "intention check",
                "Checks whether one service may connect to another",
                () => new IntentionCheckCommand()
            ),
            new("intention create", "Creates intentions", () => new IntentionCreateCommand()),
            new("intention delete", "Deletes an intention", () => new IntentionDeleteCommand()),
            new("intention get", "Shows an intention", () => new IntentionGetCommand()),
            new("intention list", "Lists the intentions", () => new IntentionListCommand()),
            new("intention match", "Lists the intentions that apply to a service", () => new IntentionMatchCommand()),
        ];
}
