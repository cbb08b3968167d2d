using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Apply;

/// <summary>Writes a cluster's objects into a directory: <c>export</c>.</summary>
internal sealed class ExportCommand : DirectoryCommand
{
    private readonly GoFlag<IReadOnlyList<string>> _covers;

    public ExportCommand() =>
        _covers = Flags.AddList(
            "covers",
            "A `prefix` of the objects to export, such as policies/shop- or kv/shop/. May be repeated. The default is "
                + "config/ and queries/, and with ACLs also policies/, roles/ and auth-methods/."
        );

    protected override string Usage => "praetor export [options] DIRECTORY";

    protected override string Description =>
        """
            Writes config entries, ACL policies and other objects into a directory for
            "diff" and "apply". It only adds objects that have no file yet, and replaces
            secret fields with <hidden>. This command is beta.

                $ praetor export -covers config/ -covers policies/ -covers kv/shop/ prod/
            """;

    protected override async Task<int> RunAsync(
        CommandContext context,
        StateDirectory directory,
        CancellationToken cancellationToken
    )
    {
        foreach (var fault in _covers.Value.Select(Coverage.Validate).OfType<string>())
        {
            Problems.AddError("-covers", fault);
        }

        if (directory.HasManifest)
        {
            await ReadFilesAsync(context, directory);
            if (_covers.IsSet && !directory.Manifest.Covers.Texts.ToHashSet().SetEquals(_covers.Value))
            {
                Problems.AddError(
                    "-covers",
                    $"{Manifest.FileName} has another list. Edit that file, and omit the flag"
                );
            }
        }

        Problems.RequireNoErrors();
        return await ConnectAsync(
            context,
            directory,
            cluster => ExportAsync(context, cluster, directory),
            cancellationToken
        );
    }

    private async Task<int> ExportAsync(CommandContext context, ClusterConnection cluster, StateDirectory directory)
    {
        if (!directory.HasManifest)
        {
            string[] ofAcls = cluster.HasAcls ? ["policies/", "roles/", "auth-methods/"] : [];
            var covers = new Coverage(_covers.IsSet ? _covers.Value : ["config/", "queries/", .. ofAcls]);
            directory.Manifest = new Manifest(cluster.Api.Datacenter, covers);
            if (Directory.Exists(directory.Root))
            {
                directory.ReadObjects();
            }
        }

        var state = new ClusterState(directory, Problems) { IsExport = true };
        await ReadClusterAsync(context, cluster, state);
        var writer = new DirectoryWriter(state);
        await ComputeAsync(context, writer.Write, () => $"Writing the files: {writer.Count} objects");
        var skipped = state.ListUnnamed().Count(static it => it.Exemption is not null);
        var note = skipped > 0 ? $" Skipped {skipped} that are built in, locked or temporary." : "";
        context.Output.WriteLine($"Exported {writer.Count} objects.{note}");
        return ExitCodes.Success;
    }
}
