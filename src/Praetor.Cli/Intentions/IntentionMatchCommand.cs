using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Mesh;

namespace Praetor.Cli.Intentions;

/// <summary>Lists the intentions that apply to a service: <c>intention match</c>.</summary>
internal sealed class IntentionMatchCommand : ApiCommand
{
    private readonly GoFlag<bool> _source;
    private readonly GoFlag<bool> _destination;

    public IntentionMatchCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _source = Flags.AddBool("source", false, "Matches intentions that have the service as their source.");
        _destination = Flags.AddBool(
            "destination",
            false,
            "Matches intentions that have the service as their destination. This is the default."
        );
    }

    protected override string Usage => "praetor intention match [options] SRC | DST";

    protected override string Description =>
        """
            Lists the intentions that apply to a service, starting with the highest
            precedence.

                $ praetor intention match db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var name])
        {
            return Fail(context, "Error: command requires exactly one argument: src or dst");
        }

        if (_source.Value && _destination.Value)
        {
            return Fail(context, "Error: only one of -source or -destination may be specified");
        }

        return await RequestAsync(
            context,
            "Error matching the connection",
            async client =>
            {
                var by = _source.Value ? IntentionQueryMatch.BySource : IntentionQueryMatch.ByDestination;
                foreach (
                    var intention in (await client.Intentions.MatchAsync(by, name, Reading, cancellationToken)).Value
                )
                {
                    context.Output.WriteLine(IntentionText.Format(intention));
                }

                return ExitCodes.Success;
            }
        );
    }
}
