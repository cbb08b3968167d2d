using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Apply;

/// <summary>Makes a cluster match a directory: <c>apply</c>.</summary>
internal sealed class ApplyCommand : DirectoryCommand
{
    private readonly GoFlag<bool> _check;

    public ApplyCommand() => _check = Flags.AddBool("check", false, "Only checks the files, without a cluster.");

    protected override string Usage => "praetor apply [options] DIRECTORY";

    protected override string Description =>
        """
            Writes the objects of a directory from "export" that differ from the cluster,
            and deletes the objects that prune.txt names. It finds a valid order before the
            first write, and stops at the first failure. The exit code is 2 if covered
            objects without a file remain, and 1 after an error. This command is beta.

                $ praetor apply -check prod/
                $ praetor apply prod/
            """;

    protected override async Task<int> RunAsync(
        CommandContext context,
        StateDirectory directory,
        CancellationToken cancellationToken
    )
    {
        await ReadFilesAsync(context, directory);
        if (_check.Value)
        {
            var planner = new Planner(new ClusterState(directory, Problems) { IsOffline = true });
            await ComputeAsync(context, () => planner.CreatePlan(willWrite: false), static () => $"Checking");
            context.Output.WriteLine($"The directory is valid. Objects: {directory.Objects.Count}");
            return ExitCodes.Success;
        }

        return await ConnectAsync(
            context,
            directory,
            cluster => ApplyAsync(context, cluster, directory),
            cancellationToken
        );
    }

    private async Task<int> ApplyAsync(CommandContext context, ClusterConnection cluster, StateDirectory directory)
    {
        var plan = await PlanAsync(context, cluster, directory, willWrite: true);
        var runner = new PlanRunner(cluster.Api, plan, Problems, context.Output);
        var writing = runner.RunAsync();
        // On a terminal, the line for each change shows the progress already.
        if (!context.Output.IsTerminal)
        {
            await ProgressLine.ShowAsync(
                context,
                writing,
                () => $"Applying: {ProgressLine.Bar(runner.FinishedCount, plan.Changes.Count)}"
            );
        }

        await writing;
        PlanReport.WriteUnmanaged(context.Output, plan);
        context.Output.WriteLine(PlanReport.Summarize(plan, "ACTIONd"));
        return plan.Unmanaged.Count == 0 ? ExitCodes.Success : Different;
    }
}
