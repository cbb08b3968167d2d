using System.Globalization;
using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Text;
using Praetor.Model.Json;
using Praetor.Model.Mesh;

namespace Praetor.Cli.Intentions;

/// <summary>Shows one intention: <c>intention get</c>.</summary>
internal sealed class IntentionGetCommand : ApiCommand
{
    private readonly TableFormat _format;

    public IntentionGetCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition) =>
        _format = new TableFormat(Flags);

    protected override string Usage => "praetor intention get [options] SRC DST | ID";

    protected override string Description =>
        """
            Shows an intention. Pass its source and destination, or its ID.

                $ praetor intention get web db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments.Count is not (1 or 2)
            ? Fail(context, "command requires exactly 1 or 2 arguments")
            : await RequestAsync(
                context,
                "Error reading the intention",
                async client =>
                {
                    var (found, requested) = arguments is [var source, var destination]
                        ? (
                            await client.Intentions.GetAsync(source, destination, Reading, cancellationToken),
                            $"source {GoQuote.Quote(source)} and destination {GoQuote.Quote(destination)}"
                        )
                        : (
                            await client.Intentions.GetAsync(arguments[0], Reading, cancellationToken),
                            $"ID {GoQuote.Quote(arguments[0])}"
                        );
                    if (found is null)
                    {
                        return Fail(context, $"Intention not found with {requested}");
                    }

                    context.Output.Write(
                        _format.IsJson
                            ? Encoding.UTF8.GetString(GoJson.Encode(found, GoJson.Pretty)) + "\n"
                            : FormatIntention(found)
                    );
                    return ExitCodes.Success;
                }
            );

    private static string FormatIntention(Intention intention)
    {
        var created = intention
            .CreatedAt.ToDateTimeOffset()
            .ToString("dddd, dd-MMM-yy HH:mm:ss 'UTC'", CultureInfo.InvariantCulture);
        // An intention from a config entry has no creation time.
        string[][] creation = intention.CreatedAt.IsZero
            ? []
            :
            [
                ["Created At:", created],
            ];
        string[][] optional =
        [
            ["Action:", intention.Action],
            ["ID:", intention.ID],
            ["Description:", intention.Description],
        ];
        var meta = intention
            .Meta?.OrderBy(static it => it.Key, StringComparer.Ordinal)
            .Select(static it => new[] { $"Meta[{it.Key}]:", it.Value });
        var table = Columns.Format([
            ["Source:", IntentionText.FormatSource(intention)],
            ["Destination:", IntentionText.FormatDestination(intention)],
            .. optional.Where(static row => row[1].Length > 0),
            .. meta ?? [],
            .. creation,
        ]);
        return intention.Permissions is { Count: > 0 } permissions
            ? $"{table}Permissions:\n{Encoding.UTF8.GetString(GoJson.EncodeList(permissions, GoJson.Pretty))}\n"
            : table;
    }
}
