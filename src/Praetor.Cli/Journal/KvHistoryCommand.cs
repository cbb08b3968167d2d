using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Journal;

namespace Praetor.Cli.Journal;

/// <summary>Lists the changes of keys, or purges their old values: <c>kv history</c>.</summary>
internal sealed class KvHistoryCommand : EventListingCommand
{
    private readonly GoFlag<bool> _recurse;
    private readonly GoFlag<bool> _purge;

    public KvHistoryCommand()
    {
        _recurse = Flags.AddBool("recurse", false, "Includes all keys that have the given prefix.");
        _purge = Flags.AddBool(
            "purge",
            false,
            "Deletes the old values from the history. The times and authors of the changes are kept."
        );
    }

    protected override string Usage => "praetor kv history [options] KEY_OR_PREFIX";

    protected override string Description =>
        """
            Lists when a KV entry was changed, and with which ACL token. You can pass an
            index from this list to "kv diff" and "kv restore".

                $ praetor kv history redis/config/connections
                $ praetor kv history -purge redis/password
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var key = KeyChange.ParseKey(arguments, mayBeEmpty: _recurse.Value);
        if (!_purge.Value)
        {
            var keys = new JournalRequest { Kinds = [JournalKinds.Key] };
            return ListAsync(
                context,
                _recurse.Value ? keys with { Prefix = key } : keys with { Name = key },
                cancellationToken
            );
        }

        if (OwnFlags.Any(static it => it is { IsSet: true, Name: "since" or "before" or "limit" }))
        {
            throw new CommandException(
                "-purge deletes all old values, and cannot be limited by -since, -before or -limit"
            );
        }

        if (key.EndsWith('/') && !_recurse.Value)
        {
            throw new CommandException($"Error! {key} is a prefix. Add -recurse to purge all keys under it");
        }

        return RequestAsync(
            context,
            $"Error! Did not purge {key}",
            async client =>
            {
                await client.Journal.PurgeAsync(key, _recurse.Value, cancellationToken);
                return KvText.Succeed(context, $"Purged the old values of: {key}");
            }
        );
    }
}
