using System.Globalization;
using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Json;

namespace Praetor.Cli.Journal;

/// <summary>A command that prints one page of the journal.</summary>
internal abstract class EventListingCommand : ApiCommand
{
    private readonly GoFlag<GoDuration> _since;
    private readonly GoFlag<ulong> _limit;
    private readonly GoFlag<string> _before;
    private readonly TableFormat _format;

    protected EventListingCommand()
        : base(HttpFlagKinds.Server)
    {
        _since = Flags.AddDuration(
            "since",
            GoDuration.Zero,
            "Shows only events that are newer than this duration, such as 10m."
        );
        _limit = Flags.AddUnsigned("limit", 100, "The maximum number of events to show, up to 1000.");
        _before = Flags.AddString("before", "", "Shows only events before this Raft index.");
        _format = new TableFormat(Flags);
    }

    protected Task<int> ListAsync(
        CommandContext context,
        JournalRequest selection,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error reading the change history",
            async client =>
            {
                var request = selection with
                {
                    Since = _since.Value,
                    Limit = int.CreateSaturating(_limit.Value),
                    Before = _before.Value,
                    Values = _format.IsJson,
                };
                var page = await client.Journal.ListAsync(request, Reading, cancellationToken);
                if (_format.IsJson)
                {
                    context.Output.WriteLine(Encoding.UTF8.GetString(GoJson.Encode(page, GoJson.Pretty)));
                    return ExitCodes.Success;
                }

                _format.WriteUntrusted(
                    context.Output,
                    [
                        ["Index", "Time", "Kind", "Name", "Node", "Event", "By", "Detail"],
                        .. (page.Events ?? []).Select(FormatRow),
                    ]
                );
                context.Error.WriteLine(
                    page.Next.Length > 0
                        ? $"For older events, add -before={page.Next}"
                        : $"This history is complete since {FormatTime(page.KnownSince)}."
                );
                return ExitCodes.Success;
            }
        );

    private static string[] FormatRow(JournalEvent it) =>
        [
            it.Index.ToString(CultureInfo.InvariantCulture),
            FormatTime(it.Time),
            it.Kind,
            it.Name.ToString(),
            it.Node,
            it is { Kind: JournalKinds.Check, Status.Length: > 0 } ? it.Status : it.Action,
            FormatAuthor(it),
            it is { Kind: JournalKinds.Key, HasValues: true } ? "values kept" : it.Detail,
        ];

    private static string FormatAuthor(JournalEvent it) =>
        it switch
        {
            { Subject: not "" } => $"{it.Subject} via {it.AuthMethod}",
            { Author: not "" } => it.Author,
            _ => it.AccessorID,
        };

    private static string FormatTime(GoTime time) => new GoTime(time.Seconds, 0, GoTime.Utc).ToString();
}
