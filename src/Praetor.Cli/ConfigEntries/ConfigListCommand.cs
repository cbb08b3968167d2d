using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.ConfigEntries;

/// <summary>Lists the names of the config entries of a kind: <c>config list</c>.</summary>
internal sealed class ConfigListCommand : ApiCommand
{
    private readonly GoFlag<string> _kind;
    private readonly GoFlag<string> _filter;

    public ConfigListCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _kind = Flags.AddString("kind", "", "The kind of config entry, such as service-defaults.");
        _filter = Flags.AddString("filter", "", "Lists only entries that match this expression.");
    }

    protected override string Usage => "praetor config list [options] -kind KIND";

    protected override string Description =>
        """
            Lists the names of all config entries of one kind.

                $ praetor config list -kind service-defaults
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        _kind.Value.Length == 0
            ? Task.FromResult(Fail(context, "Must specify the -kind parameter"))
            : RequestAsync(
                context,
                $"Error listing config entries for kind {GoQuote.Quote(_kind.Value)}",
                async client =>
                {
                    var options = Reading with { Filter = _filter.Value };
                    foreach (var name in await client.ConfigEntries.NamesAsync(_kind.Value, options, cancellationToken))
                    {
                        context.Output.WriteLine(name);
                    }

                    return ExitCodes.Success;
                }
            );
}
