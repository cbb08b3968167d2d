using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Client;
using Praetor.Foundation.Flags;
using Praetor.Model.Kv;

namespace Praetor.Cli.Journal;

/// <summary>Writes an earlier value of a key again: <c>kv restore</c>. It is an ordinary write, with the rights of one.</summary>
internal sealed class KvRestoreCommand : AgentAskingCommand
{
    private readonly GoFlag<ulong> _before;

    public KvRestoreCommand()
        : base(HttpFlagKinds.Server) =>
        _before = Flags.AddUnsigned(
            "before",
            0,
            "The index of the change, as \"kv history\" lists it. Without it, the last one."
        );

    protected override string Usage => "consul kv restore [options] KEY";

    protected override string Description =>
        """
            Gives a key the value and flags that it had before a change, also before its
            deletion. It fails if the key is written at the same time.

                $ consul kv restore redis/config/connections
                $ consul kv restore -before=241 redis/config/connections
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var key = KeyChange.KeyOf(arguments);
        return AskAsync(
            context,
            $"Error! Did not restore {key}",
            client => RestoreAsync(context, client, key, cancellationToken)
        );
    }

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
            return Fail(context, $"Error! {key} did not exist before index {change.Index}; \"kv delete\" removes it");
        }

        if (
            _before.Value == 0
            && change.After?.Flags == former.Flags
            && change.After.Value.AsSpan().SequenceEqual(former.Value)
        )
        {
            return Fail(
                context,
                $"Error! The last change of {key} left its value as it was; name an earlier one of \"kv history\" with -before"
            );
        }

        // The last change that the journal has must also be the last one that the key has had.
        var present =
            _before.Value > 0 ? (await client.Kv.GetAsync(key, Reading, cancellationToken)).Value?.ModifyIndex ?? 0
            : change.After is null ? 0
            : change.Index;
        var entry = new DirEntry
        {
            Key = key,
            Value = former.Value,
            Flags = former.Flags,
            ModifyIndex = present,
        };
        return await client.Kv.CompareAndSetAsync(entry, cancellationToken)
            ? KvText.Succeed(context, $"Restored {key} as it was before index {change.Index}")
            : Fail(context, $"Error! Did not restore {key}: it has been changed meanwhile");
    }
}
