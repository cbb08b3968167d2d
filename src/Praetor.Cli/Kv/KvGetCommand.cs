using Praetor.Cli.Running;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Flags;
using Praetor.RestClient;
using Praetor.RestClient.Kv;

namespace Praetor.Cli.Kv;

/// <summary>Shows one entry, all entries below a prefix, or their keys: <c>kv get</c>.</summary>
internal sealed class KvGetCommand : ApiCommand
{
    private readonly GoFlag<bool> _base64;
    private readonly GoFlag<bool> _detailed;
    private readonly GoFlag<bool> _keys;
    private readonly GoFlag<bool> _recurse;
    private readonly GoFlag<string> _separator;

    public KvGetCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _base64 = Flags.AddBool("base64", false, "Shows values in base64.");
        _detailed = Flags.AddBool("detailed", false, "Also shows the entry's session, flags and indexes.");
        _keys = Flags.AddBool("keys", false, "Lists the keys that have the given prefix, without their values.");
        _recurse = Flags.AddBool("recurse", false, "Shows all entries that have the given prefix.");
        _separator = Flags.AddString(
            "separator",
            "/",
            "With -keys, shortens each key after the first occurrence of this separator behind the prefix. An "
                + "empty separator shows whole keys."
        );
    }

    protected override string Usage => "praetor kv get [options] [KEY_OR_PREFIX]";

    protected override string Description =>
        """
            Prints the value of a KV entry.

            With -recurse, the command prints all keys that have the given prefix, with
            their values. With -keys, it prints only the key names, up to the next
            separator. With both flags, it prints the full names of all keys under the
            prefix.

                $ praetor kv get redis/config/connections
                $ praetor kv get -recurse redis/
                $ praetor kv get -keys
                $ praetor kv get -keys -recurse redis/
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count > 1)
        {
            return Task.FromResult(Fail(context, $"Too many arguments (expected 1, got {arguments.Count})"));
        }

        var key = KvText.WithoutSlash(arguments.Count == 0 ? "" : arguments[0]);
        if (key.Length == 0 && !_recurse.Value && !_keys.Value)
        {
            return Task.FromResult(Fail(context, "Error! Missing KEY argument"));
        }

        return RequestAsync(
            context,
            "Error querying Consul agent",
            client =>
                _keys.Value && !(_recurse.Value && _detailed.Value)
                    ? ShowKeysAsync(context, client, key, cancellationToken)
                : _recurse.Value ? ShowAllAsync(context, client, key, cancellationToken)
                : ShowAsync(context, client, key, cancellationToken)
        );
    }

    private async Task<int> ShowKeysAsync(
        CommandContext context,
        ApiClient client,
        ByteString prefix,
        CancellationToken cancellationToken
    )
    {
        var separator = _recurse.Value ? "" : _separator.Value;
        var keys = await client.Kv.Exact.KeysAsync(prefix, separator, Reading, cancellationToken);
        foreach (var key in keys.Value)
        {
            context.Output.WriteLine(key);
        }

        return ExitCodes.Success;
    }

    private async Task<int> ShowAllAsync(
        CommandContext context,
        ApiClient client,
        ByteString prefix,
        CancellationToken cancellationToken
    )
    {
        var entries = (await client.Kv.Exact.ListAsync(prefix, Reading, cancellationToken)).Value;
        for (var i = 0; i < entries.Count; i++)
        {
            context.Output.Write(i > 0 && _detailed.Value ? "\n" : "");
            if (_keys.Value)
            {
                KvText.WriteMetadata(context.Output, entries[i]);
            }
            else if (_detailed.Value)
            {
                KvText.WriteDetailed(context.Output, entries[i], _base64.Value);
            }
            else
            {
                context.Output.Write(entries[i].Key.Span);
                context.Output.Write(":");
                context.Output.Write(KvText.Shown(entries[i], _base64.Value));
                context.Output.Write("\n");
            }
        }

        return ExitCodes.Success;
    }

    private async Task<int> ShowAsync(
        CommandContext context,
        ApiClient client,
        ByteString key,
        CancellationToken cancellationToken
    )
    {
        if ((await client.Kv.Exact.GetAsync(key, Reading, cancellationToken)).Value is not { } entry)
        {
            return Fail(context, $"Error! No key exists at: {key}");
        }

        if (KvApi.NeedsTransaction(key) && entry.Key != key)
        {
            context.Error.WriteLine($"Warning: The key {key} was not found. This is the value of {entry.Key}.");
        }

        if (_detailed.Value)
        {
            KvText.WriteDetailed(context.Output, entry, _base64.Value);
        }
        else
        {
            context.Output.Write(KvText.Shown(entry, _base64.Value));
            context.Output.Write("\n");
        }

        return ExitCodes.Success;
    }
}
