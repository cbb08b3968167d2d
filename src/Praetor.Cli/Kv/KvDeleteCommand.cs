using Praetor.Cli.Running;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Flags;
using Praetor.RestClient;
using Praetor.RestClient.Kv;

namespace Praetor.Cli.Kv;

/// <summary>Removes a key, or all keys below a prefix: <c>kv delete</c>.</summary>
internal sealed class KvDeleteCommand : ApiCommand
{
    private readonly GoFlag<bool> _recurse;
    private readonly GoFlag<bool> _cas;
    private readonly GoFlag<ulong> _modifyIndex;

    public KvDeleteCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _recurse = Flags.AddBool("recurse", false, "Deletes all keys that have the given prefix.");
        _cas = Flags.AddBool(
            "cas",
            false,
            "Uses check-and-set: deletes the key only if its ModifyIndex equals -modify-index."
        );
        _modifyIndex = Flags.AddUnsigned("modify-index", 0, "The ModifyIndex that -cas expects.");
    }

    protected override string Usage => "praetor kv delete [options] KEY_OR_PREFIX";

    protected override string Description =>
        """
            Deletes a KV entry. With -recurse, the command deletes all entries that have
            the given prefix. The command also succeeds if the key does not exist.

                $ praetor kv delete redis/config/connections
                $ praetor kv delete -recurse redis/
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var key = KvText.WithoutSlash(arguments.Count == 0 ? "" : arguments[0]);
        if (Validate(key, arguments.Count) is { } fault)
        {
            return Task.FromResult(Fail(context, fault));
        }

        return _recurse.Value
            ? RequestAsync(
                context,
                $"Error! Did not delete prefix {key}",
                async client =>
                {
                    await RejectMisspellingAsync(client, key, cancellationToken);
                    await client.Kv.Exact.DeleteTreeAsync(key, cancellationToken);
                    return KvText.Succeed(context, $"Deleted keys with prefix: {key}");
                }
            )
            : RequestAsync(
                context,
                $"Error! Did not delete key {key}",
                client => DeleteAsync(context, client, key, cancellationToken)
            );
    }

    /// <summary>
    /// The error text for wrong arguments, or null. With several errors, the order of these checks decides, as in
    /// Consul.
    /// </summary>
    private string? Validate(string key, int count)
    {
        if (count > 1)
        {
            return $"Too many arguments (expected 1, got {count})";
        }

        if (key.Length == 0 && !_recurse.Value)
        {
            return "Error! Missing KEY argument";
        }

        // Consul's command deletes all keys. A script writes this prefix when the variable in "/$name/" is empty.
        if (key == "/" && _recurse.Value)
        {
            return "Error! The prefix // would delete all keys. To delete all keys, pass the prefix /";
        }

        if (!_cas.Value && _modifyIndex.Value != 0)
        {
            return "Cannot specify -modify-index without -cas!";
        }

        if (_cas.Value && _modifyIndex.Value == 0)
        {
            return "Cannot delete a key that does not exist. Provide a -modify-index greater than than 0.";
        }

        if (_cas.Value && _recurse.Value)
        {
            return "Cannot specify both -cas and -recurse!";
        }

        return null;
    }

    private async Task<int> DeleteAsync(
        CommandContext context,
        ApiClient client,
        string key,
        CancellationToken cancellationToken
    )
    {
        await RejectMisspellingAsync(client, key, cancellationToken);
        if (!_cas.Value)
        {
            await client.Kv.Exact.DeleteAsync(key, cancellationToken);
            return KvText.Succeed(context, $"Deleted key: {key}");
        }

        return await client.Kv.Exact.CompareAndDeleteAsync(key, _modifyIndex.Value, cancellationToken)
            ? KvText.Succeed(context, $"Deleted key: {key}")
            : Fail(context, $"Error! Did not delete key {key}: CAS failed");
    }

    /// <summary>A deletion of <c>a//b</c> must not report a success while <c>kv get a//b</c> still finds <c>a/b</c>.</summary>
    private async Task RejectMisspellingAsync(ApiClient client, ByteString key, CancellationToken cancellationToken)
    {
        if (!KvApi.NeedsTransaction(key))
        {
            return;
        }

        var found = _recurse.Value
            ? (await client.Kv.Exact.ListAsync(key, new(), cancellationToken)).Value is [var first, ..]
                ? first
                : null
            : (await client.Kv.Exact.GetAsync(key, new(), cancellationToken)).Value;
        if (found is not null && !found.Key.StartsWith(key.Span))
        {
            throw new CommandException(
                $"Error! Nothing was deleted, because no key is spelled {key}. To delete {found.Key}, use that spelling"
            );
        }
    }
}
