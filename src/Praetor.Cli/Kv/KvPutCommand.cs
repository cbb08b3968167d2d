using System.Text;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Wire;
using Praetor.Model.Kv;
using Praetor.RestClient.Kv;

namespace Praetor.Cli.Kv;

/// <summary>Writes an entry, optionally only under a condition, and locks or unlocks it: <c>kv put</c>.</summary>
internal sealed class KvPutCommand : ApiCommand
{
    private readonly GoFlag<bool> _cas;
    private readonly GoFlag<ulong> _modifyIndex;
    private readonly GoFlag<ulong> _flags;
    private readonly GoFlag<bool> _base64;
    private readonly GoFlag<bool> _acquire;
    private readonly GoFlag<bool> _release;
    private readonly GoFlag<string> _session;
    private readonly GoFlag<string> _ttl;

    public KvPutCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _cas = Flags.AddBool(
            "cas",
            false,
            "Uses check-and-set: writes the key only if its ModifyIndex equals -modify-index. With the index 0, "
                + "the key must not exist yet."
        );
        _modifyIndex = Flags.AddUnsigned("modify-index", 0, "The ModifyIndex that -cas expects.");
        _flags = Flags.AddUnsigned(
            "flags",
            0,
            "A number to store with the value. Applications can use it for any purpose. The default is 0."
        );
        _base64 = Flags.AddBool("base64", false, "Decodes DATA from base64 before writing it.");
        _acquire = Flags.AddBool(
            "acquire",
            false,
            "Acquires the lock on the key for -session. Creates the key if it does not exist."
        );
        _release = Flags.AddBool("release", false, "Unlocks the key that -session holds.");
        _session = Flags.AddString("session", "", "The session's UUID, for -acquire and -release.");
        _ttl = Flags.AddString(
            "ttl",
            "",
            "Deletes the key after this duration, such as 30s or 24h. A write without -ttl removes the key's TTL."
        );
    }

    protected override string Usage => "praetor kv put [options] KEY [DATA]";

    protected override string Description =>
        """
            Writes a KV entry. DATA is the value itself, @FILE, or - for standard input.
            Without DATA, the value is empty.

                $ praetor kv put redis/config/connections 5
                $ praetor kv put redis/config @redis.conf
                $ praetor kv put -ttl=30m deploy/frozen true
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count == 0)
        {
            return Fail(context, "Error! Missing KEY argument");
        }

        if (arguments.Count > 2)
        {
            return Fail(context, $"Error! Too many arguments (expected 1 or 2, got {arguments.Count})");
        }

        if (_ttl is { IsSet: true, Value: "" })
        {
            return Fail(
                context,
                "Error! -ttl is empty. Pass a duration such as 30s, or omit -ttl for a key that never expires"
            );
        }

        var data = await ReadValueAsync(context, arguments.Count > 1 ? arguments[1] : "", cancellationToken);
        if (data.Value is not { } value)
        {
            return Fail(context, $"Error! {data.Error}");
        }

        if (_session.Value.Length == 0 && (_acquire.Value || _release.Value))
        {
            return Fail(context, "Error! Missing -session (required with -acquire and -release)");
        }

        var entry = new DirEntry
        {
            Key = arguments[0],
            ModifyIndex = _modifyIndex.Value,
            Flags = _flags.Value,
            Session = _session.Value,
            Value = _base64.Value ? Decode(value) : value,
        };
        return await RequestAsync(
            context,
            "Error! Failed writing data",
            async client =>
            {
                if (_ttl.Value.Length > 0)
                {
                    await client.Kv.RequireTtlSupportAsync(cancellationToken);
                }

                // A new key such as "a//b" is a mistake in joining the name, and most clients could not read it.
                var isExact =
                    KvApi.NeedsTransaction(entry.Key)
                    && !entry.Key.StartsWith("/"u8)
                    && (await client.Kv.Exact.GetAsync(entry.Key, new(), cancellationToken)).Value?.Key == entry.Key;
                var kv = isExact ? client.Kv.Exact : client.Kv;
                return await WriteAsync(context, kv.WithTtl(_ttl.Value), entry, cancellationToken);
            }
        );
    }

    /// <summary>A value is bytes, but its base64 form is text.</summary>
    private async Task<DataOutcome<byte[]>> ReadValueAsync(
        CommandContext context,
        string argument,
        CancellationToken cancellationToken
    )
    {
        if (!_base64.Value)
        {
            return await DataArgument.ReadBytesAsync(context, argument, cancellationToken);
        }

        var (text, error) = await DataArgument.ReadTextAsync(context, argument, cancellationToken);
        return new(text is null ? null : Encoding.UTF8.GetBytes(text), error);
    }

    private Task<int> WriteAsync(CommandContext context, KvApi kv, DirEntry entry, CancellationToken cancellationToken)
    {
        if (_cas.Value)
        {
            return CompareAndSetAsync(context, kv, entry, cancellationToken);
        }

        if (_acquire.Value)
        {
            return AcquireAsync(context, kv, entry, cancellationToken);
        }

        if (_release.Value)
        {
            return ReleaseAsync(context, kv, entry, cancellationToken);
        }

        return PutAsync(context, kv, entry, cancellationToken);
    }

    private static byte[] Decode(byte[] text)
    {
        try
        {
            return GoBase64.Decode(text);
        }
        catch (JsonFormatException corrupt)
        {
            throw new CommandException(
                $"Error! Cannot base 64 decode data: {corrupt.Message}. Nothing was written. Correct "
                    + "the data, or omit -base64"
            );
        }
    }

    private static async Task<int> CompareAndSetAsync(
        CommandContext context,
        KvApi kv,
        DirEntry entry,
        CancellationToken cancellationToken
    )
    {
        if (!await kv.CompareAndSetAsync(entry, cancellationToken))
        {
            return Fail(
                context,
                $"Error! Did not write to {entry.Key}: "
                    + (entry.ModifyIndex == 0 ? "CAS performed with index=0 and key already exists." : "CAS failed")
            );
        }

        return KvText.Succeed(context, $"Data written to: {entry.Key}");
    }

    private static async Task<int> AcquireAsync(
        CommandContext context,
        KvApi kv,
        DirEntry entry,
        CancellationToken cancellationToken
    ) =>
        await kv.AcquireAsync(entry, cancellationToken)
            ? KvText.Succeed(context, $"Lock acquired on: {entry.Key}")
            : Fail(context, "Error! Did not acquire lock");

    private static async Task<int> ReleaseAsync(
        CommandContext context,
        KvApi kv,
        DirEntry entry,
        CancellationToken cancellationToken
    ) =>
        await kv.ReleaseAsync(entry, cancellationToken)
            ? KvText.Succeed(context, $"Lock released on: {entry.Key}")
            : Fail(context, "Error! Did not release lock");

    private static async Task<int> PutAsync(
        CommandContext context,
        KvApi kv,
        DirEntry entry,
        CancellationToken cancellationToken
    )
    {
        await kv.PutAsync(entry, cancellationToken);
        return KvText.Succeed(context, $"Data written to: {entry.Key}");
    }
}
