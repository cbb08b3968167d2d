using System.Buffers.Text;
using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Kv;
using Praetor.RestClient;
using Praetor.RestClient.Kv;

namespace Praetor.Cli.Kv;

/// <summary>Writes the entries of an export: <c>kv import</c>.</summary>
internal sealed class KvImportCommand : ApiCommand
{
    // Every Consul version accepts a transaction of 64 operations and 512 KiB, including the JSON overhead.
    private const int BatchLength = 64;
    private const int BatchBytesMax = 400_000;

    private readonly GoFlag<string> _prefix;
    private int _imported;
    private bool _keepsSlashes;

    public KvImportCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _prefix = Flags.AddString("prefix", "", "A prefix to add to every imported key.");
    }

    protected override string Usage => "praetor kv import [options] DATA";

    protected override string Description =>
        """
            Imports KV entries from the output of "kv export". DATA is the JSON itself,
            @FILE, or - for standard input. If an entry is invalid, the entries before it
            are still written. A key with a TTL keeps its original expiry time.

                $ praetor kv import @redis.json
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count != 1)
        {
            return Fail(
                context,
                arguments.Count == 0
                    ? "Error! Missing DATA argument"
                    : $"Error! Too many arguments (expected 1, got {arguments.Count})"
            );
        }

        if (KvApi.NeedsTransaction(Collapse(Encoding.UTF8.GetBytes(KvText.WithoutSlash(_prefix.Value)))))
        {
            return Fail(
                context,
                "Error! Most clients could not read the keys under this -prefix. Remove its second leading slash, its "
                    + "segments \".\" and \"..\", and its unprintable characters"
            );
        }

        var data = await DataArgument.ReadTextAsync(
            context,
            arguments[0],
            SizeLimits.Files.ImportBytes,
            cancellationToken
        );
        if (data.Value is not { } json)
        {
            return Fail(context, $"Error! {data.Error}");
        }

        return await RequestAsync(
            context,
            "Error! Failed writing data",
            client => ImportAsync(context, client, json, cancellationToken)
        );
    }

    private async Task<int> ImportAsync(
        CommandContext context,
        ApiClient client,
        string json,
        CancellationToken cancellationToken
    )
    {
        IReadOnlyList<ExportedEntry> entries;
        try
        {
            entries = ExportedEntry.Read(JsonDocuments.ToSingleValue(json));
        }
        catch (JsonFormatException wrong)
        {
            var advice = File.Exists(json) ? $". To read the file with this name, pass @{json}" : "";
            return Fail(context, $"Cannot unmarshal data: {wrong.Message}{advice}");
        }

        if (
            entries.Distinct().CountBy(static it => it.Key).FirstOrDefault(static it => it.Value > 1) is
            { Value: > 1 } repeated
        )
        {
            return Fail(context, $"Error! The key {repeated.Key} has several different entries. Remove all but one");
        }

        if (entries.Any(static it => it.ExpiresAt is not null))
        {
            await client.Kv.RequireTtlSupportAsync(cancellationToken);
        }

        // Otherwise, "a//b" would overwrite "a/b".
        _keepsSlashes =
            _prefix.Value.Length > 0
            && entries.DistinctBy(GetKey).Count() < entries.DistinctBy(static it => it.Key).Count();
        var writing = WriteAsync(context.Output, client, entries, cancellationToken);
        // On a terminal the line for each key shows the progress already.
        if (!context.Output.IsTerminal)
        {
            await ProgressLine.ShowAsync(
                context,
                writing,
                () => $"Importing: {_imported} of {entries.Count} keys {ProgressLine.Bar(_imported, entries.Count)}"
            );
        }

        await writing;
        return ExitCodes.Success;
    }

    /// <summary>
    /// Writes full batches as transactions. Other batches, and rejected ones, are written entry by entry, as in Consul.
    /// The error therefore names the first key that fails, and the keys before it are written.
    /// </summary>
    private async Task WriteAsync(
        CommandOutput output,
        ApiClient client,
        IReadOnlyList<ExportedEntry> entries,
        CancellationToken cancellationToken
    )
    {
        foreach (var batch in entries.Chunk(BatchLength))
        {
            var isWritten =
                FitsTransaction(batch) && await client.Kv.TryPutAllAsync(batch.Select(Decode), cancellationToken);
            foreach (var entry in batch)
            {
                if (!isWritten)
                {
                    await client
                        .Kv.Exact.PutAsync(Decode(entry), cancellationToken)
                        .OrFailAsync($"Error! Failed writing data for key {GetKey(entry)}");
                }

                _imported++;
                output.WriteLine($"Imported: {GetKey(entry)}");
                if (output.IsTerminal)
                {
                    output.Flush();
                }
            }
        }
    }

    private bool FitsTransaction(ExportedEntry[] batch) =>
        batch.Length == BatchLength
        && batch.Sum(it => (long)GetKey(it).Length + it.Value.Length) <= BatchBytesMax
        && batch.All(it => Base64.IsValid(it.Value) && !it.Value.Any(char.IsWhiteSpace) && IsPlain(GetKey(it)));

    /// <summary>Whether JSON carries the key unchanged.</summary>
    private static bool IsPlain(ByteString key) => key.Length > 0 && Ascii.IsValid(key.Span);

    /// <summary>
    /// As in Consul, the prefix is a directory, and repeated slashes collapse unless keys would collide.
    /// </summary>
    private ByteString GetKey(ExportedEntry entry)
    {
        var prefix = KvText.WithoutSlash(_prefix.Value);
        if (prefix.Length == 0)
        {
            return entry.Key;
        }

        var directory = Collapse(Encoding.UTF8.GetBytes($"{prefix}/"));
        byte[] joined = [.. directory.Span, .. entry.Key.Span];
        return _keepsSlashes ? ByteString.Adopt(joined) : Collapse(joined);
    }

    private static ByteString Collapse(byte[] key) =>
        ByteString.Adopt([.. key.Where((it, at) => it != '/' || at == 0 || key[at - 1] != '/')]);

    private DirEntry Decode(ExportedEntry entry)
    {
        try
        {
            return new DirEntry
            {
                Key = GetKey(entry),
                Flags = entry.Flags,
                ExpiresAt = entry.ExpiresAt,
                Value = GoBase64.Decode(Encoding.UTF8.GetBytes(entry.Value)),
            };
        }
        catch (JsonFormatException corrupt)
        {
            throw new CommandException($"Error base 64 decoding value for key {entry.Key}: {corrupt.Message}");
        }
    }
}
