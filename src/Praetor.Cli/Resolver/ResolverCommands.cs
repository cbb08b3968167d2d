using Praetor.Cli.Running;

namespace Praetor.Cli.Resolver;

/// <summary>The entries of the command table below <c>resolver</c>.</summary>
internal static class ResolverCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "resolver",
                "Lets this host's programs resolve .consul names",
                "Configures this host's DNS resolver to forward .consul names to the agent."
            ),
            new("resolver disable", "Undoes \"resolver enable\"", () => new ResolverDisableCommand()),
            new("resolver enable", "Forwards .consul names to the agent", () => new ResolverEnableCommand()),
        ];
}
