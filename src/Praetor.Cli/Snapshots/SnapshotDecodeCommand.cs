using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Snapshots;

/// <summary>Shows the records of an archive as JSON, a line for each: <c>snapshot decode</c>.</summary>
internal sealed class SnapshotDecodeCommand : ArchiveReadingCommand
{
    protected override string Usage => "praetor snapshot decode FILE";

    protected override string Description =>
        """
            Prints each record of a snapshot as one line of JSON. The output includes the
            secrets of ACL tokens and private keys.

                $ praetor snapshot decode backup.snap | jq 'select(.Type == "KVS") | .Data.Key'
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count != 1)
        {
            return Fail(context, SnapshotFiles.CountFault(arguments.Count));
        }

        await using var pipe = arguments[0] == "-" ? null : OpenIfPipe(arguments[0]);
        if (arguments[0] != "-" && pipe is null)
        {
            return await PrintAsync(context, arguments[0], cancellationToken);
        }

        // Copy standard input or the pipe to a temporary file, because the archive is read twice.
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            Share = FileShare.ReadWrite | FileShare.Delete,
            Options = FileOptions.DeleteOnClose,
        };
        var path = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        try
        {
            await using var copy = HostFile.Open(path, options.WithMode(FileModes.Private));
            await (pipe ?? context.Input).CopyToAsync(copy, cancellationToken);
            await copy.FlushAsync(cancellationToken);
            return await PrintAsync(context, path, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, $"Error decoding the snapshot through a temporary file: {failure.Message}");
        }
    }

    /// <summary>Returns null for a file that can be read twice, and for a file that cannot be opened.</summary>
    private static FileStream? OpenIfPipe(string path)
    {
        try
        {
            var file = HostFile.OpenRead(path);
            if (!file.CanSeek)
            {
                return file;
            }

            file.Dispose();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // ReadAsync opens the file again, and reports the error.
        }

        return null;
    }

    private static async Task<int> PrintAsync(CommandContext context, string path, CancellationToken cancellationToken)
    {
        // Verify first, so that nothing from a damaged archive is printed. The checksums are at its end.
        if (await ReadAsync(context, path, Stream.Null, cancellationToken) is not { } meta)
        {
            return ExitCodes.Failure;
        }

        var printer = new RecordPrinter(context.Output);
        printer.PrintMeta(meta.Json);
        return await ReadAsync(context, path, printer, cancellationToken) is null
            ? ExitCodes.Failure
            : ExitCodes.Success;
    }
}
