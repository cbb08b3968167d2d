using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Audit;

namespace Praetor.Configuration;

public sealed record AuditConfig
{
    /// <summary>Empty while the audit log is off.</summary>
    public IReadOnlyList<AuditSink> Sinks { get; init; } = [];

    public IReadOnlyList<AuditFilter> Filters { get; init; } = [];

    /// <summary>Whether a server also logs the calls on its port.</summary>
    public bool IncludesRpc { get; init; }

    /// <summary>Whether a server also logs the events of its journal.</summary>
    public bool IncludesJournal { get; init; }

    internal static AuditConfig Read(ConfigReader read, List<ConfigProblem> problems, List<string> warnings)
    {
        if (read.Get(AuditKeys.JournalEnabled) && (!read.Get(AuditKeys.Enabled) || read.Get(JournalKeys.SizeMax) == 0))
        {
            warnings.Add("audit.journal_enabled has no effect without audit.enabled, or with journal.max_size_mb = 0");
        }

        if (!read.Get(AuditKeys.Enabled))
        {
            return new AuditConfig();
        }

        if (read.Get(AuditKeys.Sinks).Count == 0)
        {
            // Not an error: Consul's community edition starts with such a file.
            warnings.Add("audit.enabled has no effect without an audit.sink: no audit log is written");
        }

        var sinks = Blocks<AuditSink>(AuditKeys.Sinks, sink => sink.Fault());
        foreach (var (path, count) in sinks.Values.CountBy(sink => sink.Path, StringComparer.Ordinal))
        {
            if (count > 1 && path.Length > 0)
            {
                var key = AuditKeys.Sinks.Path;
                problems.Add(new ConfigProblem($"{key}: more than one sink has the path {GoQuote.Quote(path)}", key));
            }
        }

        return new AuditConfig
        {
            Sinks = [.. sinks.Select(block => block.Value with { Name = block.Key })],
            Filters = [.. Blocks<AuditFilter>(AuditKeys.Filters, filter => filter.Fault()).Values],
            IncludesRpc = read.Get(AuditKeys.RpcEnabled),
            IncludesJournal = read.Get(AuditKeys.JournalEnabled),
        };

        // A later file replaces a block with the same label.
        SortedList<string, T> Blocks<T>(ConfigKey<IReadOnlyList<ObjectNode>> key, Func<T, string?> faultOf)
            where T : IWireRecord<T>, IShapedRecord
        {
            var blocks = new SortedList<string, T>(StringComparer.Ordinal);
            foreach (var (label, _, value) in read.Get(key).SelectMany(labels => labels.Entries))
            {
                var body = (value is ListNode { Items: [var only] } ? only : value) as ObjectNode;
                blocks[label] = WeakDecoder.Read<T>(body ?? ObjectNode.Empty, out var errors);
                if (
                    (body is null ? "expected a block with a name" : Validate(errors) ?? faultOf(blocks[label])) is
                    { } fault
                )
                {
                    problems.Add(new ConfigProblem($"{key.Path} {GoQuote.Quote(label)}: {fault}", key.Path));
                }
            }

            return blocks;
        }
    }

    private static string? Validate(DecodeErrors errors) =>
        errors.UnknownKeys is [var unknown, ..] ? $"invalid config key {unknown}"
        : errors.WrongValues is [var wrong, ..] ? wrong
        : null;
}
