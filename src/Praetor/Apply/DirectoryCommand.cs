using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Apply;

/// <summary>What <c>export</c>, <c>diff</c> and <c>apply</c> share: the directory, the datacenter and the warnings.</summary>
internal abstract class DirectoryCommand : ApiCommand
{
    /// <summary>The exit code if the cluster differs from the directory.</summary>
    protected const int Different = 2;

    private readonly GoFlag<string> _datacenter;

    private int _warningsShown;

    protected DirectoryCommand()
        : base(HttpFlagKinds.Client) =>
        _datacenter = Flags.AddString("datacenter", "", "The datacenter to use instead of the one in apply.hcl.");

    protected Problems Problems { get; } = new();

    protected sealed override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [{ Length: > 0 } path])
        {
            throw new CommandException(context.Named($"Pass exactly one directory, after the options. Usage: {Usage}"));
        }

        try
        {
            return await RunAsync(context, new StateDirectory(path, Problems), cancellationToken);
        }
        finally
        {
            ShowWarnings(context);
        }
    }

    protected abstract Task<int> RunAsync(
        CommandContext context,
        StateDirectory directory,
        CancellationToken cancellationToken
    );

    /// <summary>Runs work that does not wait, and shows a progress line meanwhile.</summary>
    protected static async Task<T> ComputeAsync<T>(
        CommandContext context,
        Func<T> compute,
        Func<FormattableString> describe
    )
    {
        async Task<T> ComputeOnPoolAsync()
        {
            await Task.Yield();
            return compute();
        }

        var work = ComputeOnPoolAsync();
        await ProgressLine.ShowAsync(context, work, describe);
        return await work;
    }

    protected static Task ReadFilesAsync(CommandContext context, StateDirectory directory) =>
        ComputeAsync(
            context,
            () =>
            {
                directory.Read();
                return directory;
            },
            () => $"Reading the files: {directory.Objects.Count} objects"
        );

    protected static async Task ReadClusterAsync(
        CommandContext context,
        ClusterConnection cluster,
        ClusterState state
    ) =>
        await ProgressLine.ShowAsync(
            context,
            cluster.ReadAsync(state),
            () => $"Reading the cluster: {cluster.Api.RequestCount} requests"
        );

    protected Task<int> ConnectAsync(
        CommandContext context,
        StateDirectory directory,
        Func<ClusterConnection, Task<int>> work,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            "Error reading the cluster",
            async client =>
            {
                var api = new ClusterApi(client.Transport, context.Clock, cancellationToken);
                var datacenter = _datacenter.Value.Length > 0 ? _datacenter.Value : directory.Manifest.Datacenter;
                return await work(await ClusterConnection.OpenAsync(api, datacenter));
            }
        );

    protected async Task<Plan> PlanAsync(
        CommandContext context,
        ClusterConnection cluster,
        StateDirectory directory,
        bool willWrite
    )
    {
        var state = new ClusterState(directory, Problems);
        await ReadClusterAsync(context, cluster, state);
        var plan = await ComputeAsync(
            context,
            () => new Planner(state).CreatePlan(willWrite),
            static () => $"Comparing"
        );
        ShowWarnings(context);
        return plan;
    }

    private void ShowWarnings(CommandContext context)
    {
        for (; _warningsShown < Problems.Warnings.Count; _warningsShown++)
        {
            context.Error.WriteLine($"Warning: {Problems.Warnings[_warningsShown]}");
        }

        context.Error.Flush();
    }
}
