using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Snapshots;

/// <summary>Shows what an archive holds: <c>snapshot inspect</c>. Needs no agent.</summary>
internal sealed class SnapshotInspectCommand : ArchiveReadingCommand
{
    private const string PrettyFormat = "pretty";
    private const string JsonFormat = "json";

    private readonly GoFlag<bool> _keyDetails;
    private readonly GoFlag<long> _keyDepth;
    private readonly GoFlag<string> _keyFilter;
    private readonly GoFlag<string> _format;

    public SnapshotInspectCommand()
    {
        _format = Flags.AddString("format", PrettyFormat, "The output format: pretty or json.");
        _keyDepth = Flags.AddInteger(
            "kvdepth",
            2,
            "Groups the keys by this number of path segments. Use it with -kvdetails."
        );
        _keyDetails = Flags.AddBool("kvdetails", false, "Also shows how much space the KV entries use.");
        _keyFilter = Flags.AddString(
            "kvfilter",
            "",
            "Includes only keys that have this prefix. Use it with -kvdetails."
        );
    }

    protected override string Usage => "praetor snapshot inspect [options] FILE";

    protected override string Description =>
        """
            Shows the metadata of a snapshot file, and the number and size of its records
            by type.

                $ praetor snapshot inspect backup.snap
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count != 1)
        {
            return Fail(context, SnapshotFiles.CountFault(arguments.Count));
        }

        if (_format.Value is not (PrettyFormat or JsonFormat))
        {
            return Fail(context, $"Error outputting enhanced snapshot data: Unknown format: {_format.Value}");
        }

        var statistics = new ArchiveStatistics(_keyDetails.Value ? (int)_keyDepth.Value : 0, _keyFilter.Value);
        if (await ReadAsync(context, arguments[0], statistics, cancellationToken) is not { } meta)
        {
            return ExitCodes.Failure;
        }

        var keys = statistics.Keys is { Count: > 0 } counted ? counted : null;
        if (_format.Value == JsonFormat)
        {
            context.Output.Write(ArchiveReport.Json(meta, statistics.Types, keys));
        }
        else
        {
            context.Output.Write(ArchiveReport.Pretty(meta, statistics.Types, keys));
        }

        return ExitCodes.Success;
    }
}
