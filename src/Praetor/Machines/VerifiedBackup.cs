using System.Security.Cryptography;
using Praetor.Cli.Running;
using Praetor.Cli.Snapshots;
using Praetor.Files;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Storage;
using Praetor.Model.Recovery;

namespace Praetor.Machines;

/// <summary>A backup that the recovery key has authenticated.</summary>
/// <param name="Snapshot">
/// A private copy, so that a writer of the backup storage cannot replace the snapshot after its verification.
/// </param>
internal sealed record VerifiedBackup(ClusterIdentity Identity, Stream Snapshot) : IAsyncDisposable
{
    /// <summary>Reads the recovery key from standard input, and then the backup's two files.</summary>
    /// <param name="address">The absolute path or the S3 address of the snapshot.</param>
    /// <param name="access">How to reach S3.</param>
    /// <exception cref="CommandException">The key is wrong, or the backup is unreadable or damaged.</exception>
    public static async Task<VerifiedBackup> OpenAsync(
        CommandContext context,
        string address,
        BackupPlace access,
        CancellationToken cancellationToken
    )
    {
        var name = Path.GetFileName(address);
        var place = access.At(address[..^name.Length]);
        var isDirectory = name.Length == 0 || Directory.Exists(HostPath.ResolveIfPossible(address));
        if ((isDirectory ? "name one backup from the output of `praetor snapshot list`" : place.Fault()) is { } fault)
        {
            throw Rejection(fault);
        }

        var key = await RecoveryKeyInput.ReadAsync(context, cancellationToken);
        var store = context.CreateBackupStore(place);
        var copy = File.Create(Path.GetTempFileName(), bufferSize: 4096, FileOptions.DeleteOnClose);
        try
        {
            var hash = await ReadAsync(name, it => CopyAndHashAsync(it, key, copy, cancellationToken));
            var file = await ReadAsync(
                BackupName.FormatIdentityName(name),
                it => ReadIdentityAsync(it, cancellationToken)
            );
            return Validate(IdentityFile.Open(file, key, hash, out var identity)) is { } reason
                ? throw Rejection(reason)
                : new VerifiedBackup(identity, copy);
        }
        catch
        {
            await copy.DisposeAsync();
            throw;
        }

        async Task<byte[]> ReadAsync(string file, Func<Stream, Task<byte[]>> read)
        {
            try
            {
                return await store.ReadAsync(file, read, cancellationToken);
            }
            catch (SnapshotArchiveException damage)
            {
                throw Rejection(damage.Message);
            }
            catch (IOException failure)
            {
                throw Rejection(
                    $"reading {file} failed: {failure.Message.TrimEnd('.')}.\nThe user {Environment.UserName} must be "
                        + "able to read the snapshot and the identity file beside it. The servers write an identity "
                        + "file only while the cluster has a recovery key"
                );
            }
        }

        CommandException Rejection(string reason) => new($"Cannot restore {address}: {reason}. Nothing was changed.");
    }

    public ValueTask DisposeAsync() => Snapshot.DisposeAsync();

    /// <summary>The identity file has the hash of the plaintext, also if the snapshot is encrypted.</summary>
    private static async Task<byte[]> CopyAndHashAsync(
        Stream stored,
        RecoveryKey key,
        FileStream copy,
        CancellationToken cancellationToken
    )
    {
        await using var plain = await AgeReader.OpenAsync(
            stored,
            key.OpenHeader,
            allowsPlaintext: true,
            cancellationToken
        );
        await plain.CopyToAsync(copy, cancellationToken);
        copy.Position = 0;
        var hash = await SHA256.HashDataAsync(copy, cancellationToken);
        copy.Position = 0;
        return hash;
    }

    private static async Task<byte[]> ReadIdentityAsync(Stream stored, CancellationToken cancellationToken)
    {
        var bytes = new byte[IdentityFile.BytesMax];
        var length = await stored.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, cancellationToken);
        return bytes[..length];
    }

    private static string? Validate(IdentityOutcome outcome) =>
        outcome switch
        {
            IdentityOutcome.Opened => null,
            IdentityOutcome.OtherKey => RecoveryKeyInput.OtherKey,
            IdentityOutcome.OtherSnapshot =>
                "the snapshot is damaged, or does not belong to its identity file. Use an earlier backup",
            IdentityOutcome.Forged =>
                "the backup was not written by a server of this cluster, or the end of the recovery key is mistyped",
            _ => "its identity file is damaged. Use an earlier backup",
        };
}
