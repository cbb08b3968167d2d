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
        _recurse = Flags.AddBool("recurse", false, "Takes all keys that begin with the given text.");
        _purge = Flags.AddBool("purge", false, "Makes the servers forget all old values. Times and authors stay.");
    }

    protected override string Usage => "consul kv history [options] KEY_OR_PREFIX";

    protected override string Description =>
        """
            Lists when a key was changed, and with which token. "kv diff" and "kv restore"
            take the indexes of this list.

                $ consul kv history redis/config/connections
                $ consul kv history -purge redis/password
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var key = KeyChange.KeyOf(arguments, mayBeEmpty: _recurse.Value);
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
                "-purge forgets all old values, and cannot be limited by -since, -before or -limit"
            );
        }

        if (key.EndsWith('/') && !_recurse.Value)
        {
            throw new CommandException($"Error! {key} is a folder; -recurse purges it with its keys");
        }

        return AskAsync(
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
