using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Wire;
using Praetor.Model.Kv;
using Praetor.RestClient;

namespace Praetor.Cli.Journal;

/// <summary>
/// Restores an earlier value of a key: <c>kv restore</c>. It is an ordinary write, and needs the same permission.
/// </summary>
internal sealed class KvRestoreCommand : ApiCommand
{
    private readonly GoFlag<ulong> _before;
    private readonly GoFlag<bool> _recurse;
    private readonly GoFlag<string> _to;
    private readonly GoFlag<bool> _apply;

    public KvRestoreCommand()
        : base(HttpFlagKinds.Server)
    {
        _before = Flags.AddUnsigned(
            "before",
            0,
            "The index of the change, from the output of \"kv history\". The default is the latest change."
        );
        _recurse = Flags.AddBool("recurse", false, "Restores all keys that have the given prefix. Requires -to.");
        _to = Flags.AddString("to", "", "With -recurse: the `time` to return to, such as 2027-01-05T10:00:00Z.");
        _apply = Flags.AddBool(
            "apply",
            false,
            "With -recurse: changes the keys. Without this flag, the command only lists them."
        );
    }

    protected override string Usage => "praetor kv restore [options] KEY_OR_PREFIX";

    protected override string Description =>
        """
            Restores the value and flags that a KV entry had before a change or a
            deletion. The command fails if another client writes the key at the same time.

                $ praetor kv restore redis/config/connections
                $ praetor kv restore -before=241 redis/config/connections

            With -recurse, the command returns all keys of a prefix to an earlier time in
            one transaction, and deletes the keys that were created later. It changes
            nothing if the history is incomplete, or if more than 128 keys differ.

                $ praetor kv restore -recurse -to 2027-01-05T10:00:00Z redis/
                $ praetor kv restore -recurse -to 2027-01-05T10:00:00Z -apply redis/
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var key = KeyChange.ParseKey(arguments, mayBeEmpty: _recurse.Value);
        if (_recurse.Value)
        {
            var time = ParseTime();
            return RequestAsync(
                context,
                $"Error! Did not restore {key}",
                client =>
                    new PrefixRestore(client, key, time, Reading).RunAsync(context, _apply.Value, cancellationToken)
            );
        }

        if (_to.Value.Length > 0 || _apply.Value)
        {
            throw new CommandException("Error! -to and -apply require -recurse. For a single key, use -before");
        }

        return RequestAsync(
            context,
            $"Error! Did not restore {key}",
            client => RestoreAsync(context, client, key, cancellationToken)
        );
    }

    private GoTime ParseTime() =>
        _before.Value == 0 && GoTime.TryParse(_to.Value, out var time)
            ? time
            : throw new CommandException(
                "Error! -recurse requires -to with a time and its zone, such as 2027-01-05T10:00:00Z, and cannot be used with -before"
            );

    private async Task<int> RestoreAsync(
        CommandContext context,
        ApiClient client,
        string key,
        CancellationToken cancellationToken
    )
    {
        var change = await KeyChange.FindAsync(client, key, _before.Value, Reading, cancellationToken);
        if (change.Before is not { } former)
        {
            return Fail(
                context,
                $"Error! {key} did not exist before index {change.Index}. To remove the key, use \"kv delete\""
            );
        }

        if (
            _before.Value == 0
            && change.After?.Flags == former.Flags
            && change.After.Value.AsSpan().SequenceEqual(former.Value)
        )
        {
            return Fail(
                context,
                $"Error! The last change of {key} did not alter its value. Find an earlier change with \"kv history\", "
                    + "and pass its index with -before"
            );
        }

        // Without -before, the check-and-set ensures that the journal's latest change is also the key's latest change.
        var present =
            _before.Value > 0
                ? (await client.Kv.Exact.GetAsync(key, Reading, cancellationToken)).Value?.ModifyIndex ?? 0
            : change.After is null ? 0
            : change.Index;
        var entry = new DirEntry
        {
            Key = key,
            Value = former.Value,
            Flags = former.Flags,
            ModifyIndex = present,
        };
        return await client.Kv.Exact.CompareAndSetAsync(entry, cancellationToken)
            ? KvText.Succeed(context, $"Restored {key} as it was before index {change.Index}")
            : Fail(context, $"Error! Did not restore {key}: another client changed the key at the same time");
    }
}
