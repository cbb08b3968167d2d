using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Snapshots;

/// <summary>Replaces the state of a datacenter with the contents of an archive: <c>snapshot restore</c>.</summary>
internal sealed class SnapshotRestoreCommand : ApiCommand
{
    private readonly S3Flags _s3;
    private readonly GoFlag<bool> _force;
    private readonly GoFlag<bool> _allowsRevoked;

    public SnapshotRestoreCommand()
        : base(HttpFlagKinds.Server)
    {
        _s3 = new S3Flags(Flags);
        _force = Flags.AddBool(
            "force",
            false,
            "Restores a snapshot with another trust domain, which a cluster from \"praetor init\" otherwise rejects."
        );
        _allowsRevoked = Flags.AddBool(
            "allow-revoked-tokens",
            false,
            "Restores a snapshot from before \"acl token revoke-older\". The tokens that it has deleted work again."
        );
    }

    protected override string Usage => "praetor snapshot restore [options] FILE";

    protected override string Description =>
        """
            Replaces the entire state of the servers with the contents of a snapshot. This
            includes the catalog, the KV store, sessions and ACLs.

                $ praetor snapshot restore backup.snap
                $ praetor snapshot restore s3://backups/consul-snapshot/consul-1766750400000000000.snap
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

        if (BackupPlace.IsInS3(arguments[0]))
        {
            return await RestoreFromS3Async(context, arguments[0], cancellationToken);
        }

        Stream archive;
        try
        {
            archive = arguments[0] == "-" ? context.Input : HostFile.OpenRead(arguments[0]);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, $"Error opening snapshot file: {FileFailure.Opening(arguments[0], failure)}");
        }

        await using (archive)
        {
            return await RestoreAsync(context, archive, cancellationToken);
        }
    }

    private async Task<int> RestoreFromS3Async(
        CommandContext context,
        string address,
        CancellationToken cancellationToken
    )
    {
        var name = address[(address.LastIndexOf('/') + 1)..];
        var place = _s3.Access.At(address[..^name.Length]);
        try
        {
            return (name.Length == 0 ? "name a backup" : place.Fault()) is { } fault
                ? throw new IOException(fault)
                : await context
                    .CreateBackupStore(place)
                    .ReadAsync(name, archive => RestoreAsync(context, archive, cancellationToken), cancellationToken);
        }
        catch (IOException failure)
        {
            var advice = BackupName.ParseTime(name) is null ? "; `snapshot list` shows the addresses of backups" : "";
            return Fail(context, $"Error opening snapshot file: {address}: {failure.Message.TrimEnd('.')}{advice}");
        }
    }

    private Task<int> RestoreAsync(CommandContext context, Stream archive, CancellationToken cancellationToken) =>
        RequestAsync(
            context,
            "Error restoring snapshot",
            async client =>
            {
                var restoring = client.Snapshots.RestoreAsync(
                    archive,
                    (_force.Value, _allowsRevoked.Value),
                    cancellationToken
                );
                await ProgressLine.ShowAsync(
                    context,
                    restoring,
                    () => $"Restoring snapshot {ProgressLine.Bar(archive)}"
                );
                context.Output.WriteLine("Restored snapshot");
                return ExitCodes.Success;
            }
        );
}
