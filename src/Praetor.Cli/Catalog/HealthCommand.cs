using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Catalog;
using Praetor.RestClient;

namespace Praetor.Cli.Catalog;

/// <summary>Lists the checks that fail, or the instances of a service with their worst check: <c>health</c>.</summary>
internal sealed class HealthCommand : ApiCommand
{
    // Room for a URL and the reason after it. The JSON has the whole output.
    private const int OutputLengthMax = 200;

    private readonly TableFormat _format;

    public HealthCommand()
        : base(HttpFlagKinds.Server) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor health [options] [SERVICE]";

    protected override string Description =>
        """
            Lists the health checks that are not passing, starting with the critical ones.
            If you pass SERVICE, the command lists each instance of that service with its
            worst service or node check.

            The exit code is 2 if a check has a warning, and 3 if a check is critical.

                $ praetor health
                $ praetor health web
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(1, arguments);
        return await RequestAsync(
            context,
            "Error reading the checks",
            async client =>
            {
                var checks = arguments is [var service]
                    ? await FindWorstChecksAsync(client, service, cancellationToken)
                    : await FailingAsync(client, cancellationToken);
                if (checks.Count == 0 && !_format.IsJson)
                {
                    context.Output.WriteLine("No check that the token may read is failing");
                    return ExitCodes.Success;
                }

                var ranked = checks.OrderByDescending(Rank).ThenBy(static it => it.ServiceName, StringComparer.Ordinal);
                _format.WriteUntrusted(
                    context.Output,
                    [
                        ["Status", "Service", "Instance", "Node", "Check", "Output"],
                        .. ranked.Select(FormatRow),
                    ]
                );
                return ExitCodes.FromWorstStatus(checks.Select(static it => it.Status));
            }
        );
    }

    private async Task<List<HealthCheck>> FailingAsync(ApiClient client, CancellationToken cancellationToken)
    {
        List<HealthCheck> failing =
        [
            .. (await client.Health.StateAsync(HealthStatus.Critical, Reading, cancellationToken)).Value,
            .. (await client.Health.StateAsync(HealthStatus.Warning, Reading, cancellationToken)).Value,
        ];

        // The lists are also empty if the token lacks permissions, and a script must not mistake that for good health.
        return failing.Count > 0 || (await client.Catalog.NodesAsync(Reading, cancellationToken)).Value.Count > 0
            ? failing
            : throw new CommandException(
                "No checks can be shown, because the ACL token lacks node:read for every node"
            );
    }

    private async Task<List<HealthCheck>> FindWorstChecksAsync(
        ApiClient client,
        string service,
        CancellationToken cancellationToken
    )
    {
        var result = await client.Health.ServiceAsync(service, [], passingOnly: false, Reading, cancellationToken);
        if (result.Value.Count > 0)
        {
            return [.. result.Value.Select(FindWorstCheck)];
        }

        // The agent does not tell a client without a token that it has removed results.
        throw new CommandException(
            result.IsFiltered || client.Transport.Secret.Length == 0
                ? $"The service {service} has no instance that the token may read"
                : $"The service {service} has no instance in the catalog. If you expect one, run `praetor status`"
        );
    }

    private static HealthCheck FindWorstCheck(CheckServiceNode instance)
    {
        var worst = instance.Checks?.MaxBy(Rank) ?? new HealthCheck { Status = HealthStatus.Passing };
        return worst with
        {
            Node = instance.Node?.Name ?? "",
            ServiceID = instance.Service?.ID ?? "",
            ServiceName = instance.Service?.Service ?? "",
        };
    }

    private static int Rank(HealthCheck check) => ExitCodes.FromWorstStatus([check.Status]);

    private string[] FormatRow(HealthCheck check)
    {
        // Maintenance has its reason in the notes.
        var output = check.Output.Length > 0 ? check.Output : check.Notes;
        var shown = _format.IsJson || output.Length <= OutputLengthMax ? output : output[..OutputLengthMax] + "...";
        return [check.Status, check.ServiceName, check.ServiceID, check.Node, check.CheckID, shown];
    }
}
