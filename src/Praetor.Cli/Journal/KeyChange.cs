using System.Globalization;
using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Model.Journal;
using Praetor.RestClient;

namespace Praetor.Cli.Journal;

/// <summary>Finds the change of a key that a command line names. Throws <see cref="CommandException"/>.</summary>
internal static class KeyChange
{
    public static string ParseKey(IReadOnlyList<string> arguments, bool mayBeEmpty = false) =>
        arguments.Count > 1 ? throw new CommandException($"Too many arguments (expected 1, got {arguments.Count})")
        : arguments is [var given] && KvText.WithoutSlash(given) is var key && (mayBeEmpty || key.Length > 0) ? key
        : throw new CommandException("Error! Missing KEY argument");

    /// <summary>Fetches the change at an index, with its values. Index 0 selects the latest change.</summary>
    public static async Task<JournalEvent> FindAsync(
        ApiClient client,
        string key,
        ulong index,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = new JournalRequest
        {
            Kinds = [JournalKinds.Key],
            Name = key,
            Before = index == 0 ? "" : unchecked(index + 1).ToString(CultureInfo.InvariantCulture),
            Limit = 1,
            Values = true,
        };
        var page = await client.Journal.ListAsync(request, options, cancellationToken);
        if (page.Events is not [var change] || (index > 0 && change.Index != index))
        {
            throw new CommandException(
                $"Error! No such change of {key} is known since {page.KnownSince}, or the token may not read the key. "
                    + "With -stale, another server may have a longer history"
            );
        }

        if (change.HasValues)
        {
            return change;
        }

        if (page.KeepsValues)
        {
            throw new CommandException("Error! The values of that change were purged or not kept");
        }

        throw new CommandException(
            $"Error! Old values of {key} are not kept. To keep future values, add the key's prefix in the web UI, "
                + "or with `praetor settings journal`"
        );
    }
}
