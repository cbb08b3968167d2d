using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Model.Recovery;

namespace Praetor.Cli.Snapshots;

/// <summary>Decrypts a backup with the recovery key: <c>snapshot decrypt</c>. Needs no agent.</summary>
internal sealed class SnapshotDecryptCommand : Command
{
    private readonly S3Flags _s3;
    private readonly GoFlag<bool> _printsIdentity;

    public SnapshotDecryptCommand()
    {
        _s3 = new S3Flags(Flags);
        _printsIdentity = Flags.AddBool(
            "print-age-identity",
            false,
            "Prints the recovery key in the form that the program age reads. The output is as secret as the key."
        );
    }

    protected override string Usage => "praetor snapshot decrypt [options] BACKUP FILE|-";

    protected override string Description =>
        """
            Decrypts a backup to a new file, or to standard output. BACKUP is a path or an
            s3:// address. The command reads the recovery key from standard input. If the
            backup is damaged, the command fails and leaves no file.

                $ praetor snapshot decrypt consul-1766750400000000000.snap.age plain.snap < recovery.key
                $ praetor snapshot decrypt -print-age-identity < recovery.key
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_printsIdentity.Value)
        {
            RejectMoreThan(0, arguments);
            context.Output.WriteLine((await RecoveryKeyInput.ReadAsync(context, cancellationToken)).AgeIdentity);
            return ExitCodes.Success;
        }

        if (arguments is not [{ Length: > 0 } backup and not "-", { Length: > 0 } target])
        {
            return FailWithHelp(context, "Pass the path or the address of a backup, and then a new file or -.");
        }

        if (target == "-" ? context.Output.EscapesControls : Path.Exists(HostPath.ResolveIfPossible(target)))
        {
            return Fail(
                context,
                target == "-"
                    ? "A snapshot is binary. Redirect the output, or pass a file."
                    : $"{target} exists already. Remove it, or pass another file."
            );
        }

        var key = await RecoveryKeyInput.ReadAsync(context, cancellationToken);
        try
        {
            await (
                target == "-"
                    ? DecryptAsync(context, backup, key, context.Output.Unbuffered, cancellationToken)
                    : DecryptToFileAsync(context, backup, key, target, cancellationToken)
            );
            return ExitCodes.Success;
        }
        catch (Exception failure)
            when (failure is SnapshotArchiveException or IOException or UnauthorizedAccessException)
        {
            return Fail(context, $"Error decrypting {backup}: {failure.Message}");
        }
    }

    /// <summary>The file gets its name only after the last chunk has been authenticated.</summary>
    private async Task DecryptToFileAsync(
        CommandContext context,
        string backup,
        RecoveryKey key,
        string target,
        CancellationToken cancellationToken
    )
    {
        var path = HostPath.ResolveParents(target);
        var unfinished = $"{path}.{Path.GetRandomFileName()}";
        using var interrupted = EndSignal.IncludingHangUp(context, cancellationToken);
        var file = HostFile.Open(unfinished, FileModes.ForWriting(FileMode.CreateNew, FileModes.Private));
        try
        {
            await using (file)
            {
                var decrypting = DecryptAsync(context, backup, key, file, interrupted.Token);
                await ProgressLine.ShowAsync(context, decrypting, () => $"Decrypting: {file.Position / 1e6:F1} MB");
                await file.FlushAsync(interrupted.Token);
                context.SyncFile(file.SafeFileHandle);
            }

            File.Move(unfinished, path, overwrite: false);
            context.Output.WriteLine($"Decrypted the backup to {target}. Delete that file when you no longer need it.");
        }
        catch (OperationCanceledException) when (interrupted.Token.IsCancellationRequested)
        {
            throw new CommandException("Interrupted: no file was written.");
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    private async Task DecryptAsync(
        CommandContext context,
        string backup,
        RecoveryKey key,
        Stream output,
        CancellationToken cancellationToken
    )
    {
        if (!BackupPlace.IsInS3(backup))
        {
            await using var file = HostFile.OpenRead(backup);
            await CopyAsync(file);
            return;
        }

        var name = backup[(backup.LastIndexOf('/') + 1)..];
        var place = _s3.Access.At(backup[..^name.Length]);
        if (
            (name.Length == 0 ? "name one backup from the output of `praetor snapshot list`" : place.Fault()) is
            { } fault
        )
        {
            throw new IOException(fault);
        }

        await context.CreateBackupStore(place).ReadAsync(name, CopyAsync, cancellationToken);

        async Task<bool> CopyAsync(Stream stored)
        {
            await using var plain = await AgeReader.OpenAsync(
                stored,
                key.OpenHeader,
                allowsPlaintext: false,
                cancellationToken
            );
            await plain.CopyToAsync(output, cancellationToken);
            return true;
        }
    }
}
