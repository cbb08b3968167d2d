using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Client;

namespace Praetor.Cli.Snapshots;

/// <summary>Replaces the state of a datacenter by that of an archive: <c>snapshot restore</c>.</summary>
internal sealed class SnapshotRestoreCommand() : AgentAskingCommand(HttpFlagKinds.Client | HttpFlagKinds.Server)
{
    protected override string Usage => "consul snapshot restore [options] FILE";

    protected override string Description =>
        """
            Replaces everything that the servers hold by the state of an archive: catalog, keys, sessions, access control.

                $ consul snapshot restore backup.snap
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

        Stream archive;
        try
        {
            archive = arguments[0] == "-" ? context.Input : File.OpenRead(arguments[0]);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, $"Error opening snapshot file: {FileFailure.Opening(arguments[0], failure)}");
        }

        await using (archive)
        {
            return await AskAsync(
                context,
                "Error restoring snapshot",
                async client =>
                {
                    var restoring = client.Snapshots.RestoreAsync(archive, cancellationToken);
                    await ProgressLine.ShowAsync(context, restoring, static () => $"Restoring snapshot");
                    context.Output.WriteLine("Restored snapshot");
                    return ExitCodes.Success;
                }
            );
        }
    }
}
