using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Apply;

/// <summary>Shows what <c>apply</c> would change: <c>diff</c>.</summary>
internal sealed class DiffCommand : DirectoryCommand
{
    private readonly TableFormat _format;
    private readonly GoFlag<bool> _showsValues;

    public DiffCommand()
    {
        _format = new TableFormat(Flags);
        _showsValues = Flags.AddBool("show-values", false, "Prints the values of KV entries, which may be secret.");
    }

    protected override string Usage => "praetor diff [options] DIRECTORY";

    protected override string Description =>
        """
            Compares a directory from "export" with the cluster, and changes nothing. The
            exit code is 0 if they are equal, 2 if they differ, and 1 after an error. A
            read-only token is enough. This command is beta.

                $ praetor diff prod/
            """;

    protected override async Task<int> RunAsync(
        CommandContext context,
        StateDirectory directory,
        CancellationToken cancellationToken
    )
    {
        await ReadFilesAsync(context, directory);
        return await ConnectAsync(context, directory, CompareAsync, cancellationToken);

        async Task<int> CompareAsync(ClusterConnection cluster)
        {
            var plan = await PlanAsync(context, cluster, directory, willWrite: false);
            var report = new PlanReport(plan, _showsValues.Value);
            if (_format.IsJson)
            {
                report.WriteJson(context.Output, cluster.Api.Datacenter, Problems.Warnings);
            }
            else
            {
                report.WriteText(context.Output);
            }

            return plan is { Changes: [], Unmanaged: [] } ? ExitCodes.Success : Different;
        }
    }
}
