using Praetor.Cli.Kv;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;
using Praetor.RestClient;

namespace Praetor.Cli.Journal;

/// <summary>The requests of <c>kv restore -recurse</c>. It changes all keys that differ, or none.</summary>
/// <param name="reading">Selects the server whose history is read.</param>
internal sealed class PrefixRestore(ApiClient client, string prefix, GoTime time, ReadOptions reading)
{
    private const int PageEventsMax = 1000;

    /// <exception cref="CommandException">The prefix cannot be restored.</exception>
    public async Task<int> RunAsync(CommandContext context, bool applies, CancellationToken cancellationToken)
    {
        // The servers silently omit what a token may not read, so such a token would restore only a part.
        if (!await client.Acl.AllowsAsync("key", prefix, "write-prefix", cancellationToken))
        {
            throw Reject("your ACL token lacks key:write on the whole prefix");
        }

        var current = await client.Kv.Exact.ListAsync(prefix, reading with { AllowStale = false }, cancellationToken);
        var events = await ReadEventsAsync(current.Index, cancellationToken);
        var changes = PrefixChanges.Plan(current.Value, events, time);
        if (changes.Count == 0)
        {
            return CommandOutcome.Unchanged($"the keys under \"{prefix}\" are as they were at {time}.").Print(context);
        }

        if (changes.Count > SizeLimits.Requests.TxnOperations)
        {
            throw Reject(
                $"{changes.Count} keys differ, but one transaction can change only {SizeLimits.Requests.TxnOperations}. Restore longer prefixes one by one"
            );
        }

        if (applies && await client.Kv.TryTransactAsync(changes, cancellationToken) is { } conflict)
        {
            throw Reject(
                $"another client has changed a key at the same time ({Columns.Printable(conflict)}). Repeat the command"
            );
        }

        changes.ForEach(it => context.Output.WriteLine($"{Describe(it), -8} {Columns.Printable(it.Key.ToString())}"));
        if (applies)
        {
            return KvText.Succeed(context, $"Restored the keys under \"{prefix}\" as they were at {time}");
        }

        context.Error.WriteLine("Nothing was changed. To make these changes, pass -apply.");
        return ExitCodes.Success;
    }

    private static string Describe(ApiKvTxnOp change) =>
        change switch
        {
            { Verb: KvOp.DeleteCas } => "delete",
            { Index: 0 } => "recreate",
            _ => "revert",
        };

    private async Task<List<JournalEvent>> ReadEventsAsync(ulong currentIndex, CancellationToken cancellationToken)
    {
        var request = new JournalRequest
        {
            Kinds = [JournalKinds.Key],
            Prefix = ByteString.From(prefix),
            Limit = PageEventsMax,
            Values = true,
        };
        List<JournalEvent> events = [];
        do
        {
            var (page, index) = await client.Journal.ReadAsync(request, reading, cancellationToken);
            if (index < currentIndex)
            {
                throw Reject("the server that has sent the history lags behind. Repeat the command");
            }

            if (page.KnownSince > time)
            {
                throw Reject(
                    $"the history is complete only since {page.KnownSince}. With -stale, another server may have a longer history"
                );
            }

            events.AddRange(page.Events ?? []);
            request = request with { Before = page.Next };
        } while (request.Before.Length > 0);

        return events;
    }

    private CommandException Reject(string reason) =>
        new($"Error! Cannot restore \"{prefix}\": {reason}. Nothing was changed");
}
