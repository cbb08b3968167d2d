using System.Text;
using System.Text.Unicode;
using DiffPlex.Renderer;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Journal;

namespace Praetor.Cli.Journal;

/// <summary>Shows one change of a key: <c>kv diff</c>.</summary>
internal sealed class KvDiffCommand : ApiCommand
{
    private readonly GoFlag<ulong> _index;

    public KvDiffCommand()
        : base(HttpFlagKinds.Server) =>
        _index = Flags.AddUnsigned(
            "index",
            0,
            "The index of the change, from the output of \"kv history\". The default is the latest change."
        );

    protected override string Usage => "praetor kv diff [options] KEY";

    protected override string Description =>
        """
            Shows how a change altered the value of a KV entry, as a unified diff.

                $ praetor kv diff redis/config/connections
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error reading the change history",
            async client =>
            {
                var change = await KeyChange.FindAsync(
                    client,
                    KeyChange.ParseKey(arguments),
                    _index.Value,
                    Reading,
                    cancellationToken
                );
                var (before, after) = (change.Before?.Flags ?? 0, change.After?.Flags ?? 0);
                context.Output.Write(before == after ? "" : $"Flags: {before} -> {after}\n");
                foreach (var line in FormatDiff(change).TrimEnd('\r', '\n').Split(Environment.NewLine))
                {
                    context.Output.WriteLine(string.Join('\t', line.Split('\t').Select(Columns.Printable)));
                }

                return ExitCodes.Success;
            }
        );

    private static string FormatDiff(JournalEvent change)
    {
        var (before, after) = (change.Before?.Value ?? [], change.After?.Value ?? []);
        if (before.AsSpan().SequenceEqual(after))
        {
            return $"The key was {change.Action}; its value is the same.";
        }

        var diff =
            Utf8.IsValid(before) && Utf8.IsValid(after)
                ? UnidiffRenderer.GenerateUnidiff(
                    Encoding.UTF8.GetString(before),
                    Encoding.UTF8.GetString(after),
                    change.Before is null ? "/dev/null" : $"{change.Name} before {change.Index}",
                    change.After is null ? "/dev/null" : $"{change.Name} at {change.Index}",
                    ignoreWhitespace: false
                )
                : "";
        return diff.Length > 0
            ? diff
            : $"The values are binary, or differ only in line endings: {before.Length} -> {after.Length} bytes";
    }
}
