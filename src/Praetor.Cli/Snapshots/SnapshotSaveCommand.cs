using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.RestClient;

namespace Praetor.Cli.Snapshots;

/// <summary>Saves the state of a datacenter as an archive: <c>snapshot save</c>.</summary>
internal sealed class SnapshotSaveCommand : ApiCommand
{
    private readonly GoFlag<string> _appendFilename;

    public SnapshotSaveCommand()
        : base(HttpFlagKinds.Server) =>
        _appendFilename = Flags.AddString(
            "append-filename",
            "",
            "Adds details to the file name, before its extension. Pass version, dc, or version,dc."
        );

    protected override string Usage => "praetor snapshot save [options] FILE";

    protected override string Description =>
        """
            Saves the entire state of the servers to a snapshot file, and verifies the
            file. Store the file securely, because it contains secrets.

                $ praetor snapshot save backup.snap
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

        return await RequestAsync(
            context,
            "Error saving snapshot",
            async client =>
            {
                var path = await NameAsync(client, arguments[0], cancellationToken);
                return await SaveAsync(context, client, path, cancellationToken);
            }
        );
    }

    /// <summary>
    /// Saves under a temporary name, and renames the file after verifying it. A concurrent copy therefore never sees a
    /// partial backup.
    /// </summary>
    private async Task<int> SaveAsync(
        CommandContext context,
        ApiClient client,
        string path,
        CancellationToken cancellationToken
    )
    {
        var unfinished = string.Create(
            CultureInfo.InvariantCulture,
            $"{path}.unverified.tmp{context.Clock.GetUtcNow().Ticks % 10_000_000_000}"
        );
        var isVerified = false;
        using var interrupted = new EndSignal(context, cancellationToken);
        try
        {
            await using (var file = Create(unfinished))
            {
                var saving = client.Snapshots.SaveAsync(file, Reading, interrupted.Token);
                await ProgressLine.ShowAsync(context, saving, () => $"Saving snapshot: {file.Position / 1e6:F1} MB");

                // Otherwise a power failure after the rename could lose both the old and the new snapshot.
                await file.FlushAsync(interrupted.Token);
                context.SyncFile(file.SafeFileHandle);
            }

            var meta = await VerifyAsync(context, unfinished, interrupted.Token);
            isVerified = true;
            File.Move(HostPath.ResolveParents(unfinished), HostPath.ResolveParents(path), overwrite: true);
            context.Output.WriteLine(
                string.Create(CultureInfo.InvariantCulture, $"Saved and verified snapshot to index {meta.Index}")
            );
            return ExitCodes.Success;
        }
        catch (SnapshotArchiveException damaged)
        {
            return Fail(context, $"Error verifying snapshot file: {damaged.Message}");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(
                context,
                isVerified
                    ? $"Error renaming the snapshot file to {path}: {failure.Message}"
                    : $"Error writing unverified snapshot file: {FileFailure.Opening(unfinished, failure)}"
            );
        }
        catch (OperationCanceledException) when (interrupted.Token.IsCancellationRequested)
        {
            return Fail(context, "Interrupted: no snapshot was saved");
        }
        finally
        {
            DeleteIfThere(unfinished);
        }
    }

    private static async Task<ArchiveMeta> VerifyAsync(
        CommandContext context,
        string path,
        CancellationToken cancellationToken
    )
    {
        await using var file = HostFile.OpenRead(path);
        var verifying = ArchiveMeta.ReadAsync(file, Stream.Null, cancellationToken);
        await ProgressLine.ShowAsync(context, verifying, () => $"Verifying snapshot {ProgressLine.Bar(file)}");
        return await verifying;
    }

    private async Task<string> NameAsync(ApiClient client, string path, CancellationToken cancellationToken)
    {
        if (_appendFilename.Value.Length == 0)
        {
            return path;
        }

        var agent = (await client.Agent.SelfAsync(cancellationToken)).Config;
        var wanted = _appendFilename.Value.Split(',');
        var version = wanted.Contains("version") ? $"-{agent.Version}" : "";
        var saved = client.Datacenter.Length > 0 ? client.Datacenter : agent.Datacenter;
        var datacenter = wanted.Contains("dc") ? $"-{saved}" : "";
        var extension = Path.GetExtension(path);
        return path[..^extension.Length] + version + datacenter + extension;
    }

    // File.Delete ignores a missing file, but throws for a missing directory.
    private static void DeleteIfThere(string path)
    {
        if (File.Exists(HostPath.ResolveIfPossible(path)))
        {
            File.Delete(HostPath.ResolveParents(path));
        }
    }

    // Only the owner may read it: it contains the secrets of all tokens.
    private static FileStream Create(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        return HostFile.Open(path, options.WithMode(FileModes.Private));
    }
}
