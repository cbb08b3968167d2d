using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Operators;

/// <summary>Shows, holds and releases the cluster version: <c>operator cluster-version</c>.</summary>
internal sealed class ClusterVersionCommand : ApiCommand
{
    private readonly GoFlag<string> _hold;
    private readonly GoFlag<bool> _release;

    public ClusterVersionCommand()
        : base(HttpFlagKinds.Server)
    {
        _hold = Flags.AddString(
            "hold",
            "",
            "Lowers the cluster to this cluster version or Consul release, holds it there, and makes every server take a snapshot."
        );
        _release = Flags.AddBool("release", false, "Releases the hold, so that the leader can raise the version.");
    }

    protected override string Usage => "praetor operator cluster-version [options]";

    protected override string Description =>
        """
            Shows the cluster version, which determines the features that the servers
            accept. Consul supports version 0, and Praetor 1.0 supports version 1.

                $ praetor operator cluster-version

            Before you roll back to an older executable, hold the version that the older
            executable supports:

                $ praetor operator cluster-version -hold=1

            Before you return to Consul, hold the features of its release:

                $ praetor operator cluster-version -hold=1.22.1
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        arguments.Count > 0 || (_hold.IsSet && (_hold.Value.Length == 0 || _release.Value))
            ? Task.FromResult(Fail(context, "Pass either -hold=VERSION or -release, and no arguments"))
            : RequestAsync(
                context,
                "Error accessing the cluster version",
                client => SendAsync(context, client, cancellationToken)
            );

    private async Task<int> SendAsync(CommandContext context, ApiClient client, CancellationToken cancellationToken)
    {
        if (_hold.Value.Length > 0)
        {
            await client.Operator.HoldClusterVersionAsync(_hold.Value, cancellationToken);
            context.Output.WriteLine("Every Praetor server has taken a snapshot");
        }
        else if (_release.Value)
        {
            await client.Operator.ReleaseClusterVersionAsync(cancellationToken);
        }

        var status = await client.Operator.ClusterVersionAsync(Reading, cancellationToken);
        context.Output.WriteLine(
            FormattableString.Invariant($"Cluster version: {status.Version}{(status.Held ? " (held)" : "")}")
        );
        if (status.ConsulRelease.Length > 0)
        {
            context.Output.WriteLine($"Features: those of Consul {status.ConsulRelease}");
        }

        foreach (var line in (status.Limits ?? []).Select(static it => $"Limit: {it}").Concat(status.Conflicts ?? []))
        {
            context.Output.WriteLine(line);
        }

        return ExitCodes.Success;
    }
}
