using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Kv;
using Praetor.RestClient;

namespace Praetor.Cli.Journal;

/// <summary>
/// Restores an earlier value of a key: <c>kv restore</c>. It is an ordinary write, and needs the same permission.
/// </summary>
internal sealed class KvRestoreCommand : ApiCommand
{
    private readonly GoFlag<ulong> _before;

    public KvRestoreCommand()
        : base(HttpFlagKinds.Server) =>
        _before = Flags.AddUnsigned(
            "before",
            0,
            "The index of the change, from the output of \"kv history\". The default is the latest change."
        );

    protected override string Usage => "praetor kv restore [options] KEY";

    protected override string Description =>
        """
            Restores the value and flags that a KV entry had before a change or a
            deletion. The command fails if another client writes the key at the same time.

                $ praetor kv restore redis/config/connections
                $ praetor kv restore -before=241 redis/config/connections
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var key = KeyChange.ParseKey(arguments);
        return RequestAsync(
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
