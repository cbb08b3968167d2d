using System.Net;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Model.Diagnosis;
using Praetor.RestClient;
using static System.FormattableString;

namespace Praetor.Cli.Diagnosis;

/// <summary>Lists the busiest clients of an agent and of each server: <c>top</c>.</summary>
internal sealed class TopCommand : ApiCommand
{
    private readonly TableFormat _format;

    public TopCommand()
        : base(HttpFlagKinds.Client) => _format = new TableFormat(Flags);

    protected override string Usage => "praetor top [options]";

    protected override string Description =>
        """
            Lists the 20 busiest clients of this agent and of each server. A client is an
            ACL token, or else an IP address. The figures cover the last complete period
            of about ten seconds. A forwarded request counts at each agent on its path.

            The ACL token needs operator:read. With acl:read, the command also shows the
            descriptions of the tokens.

                $ praetor top
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        return RequestAsync(
            context,
            "Error listing the clients",
            async client =>
            {
                var agents = await ListAsync(client, cancellationToken);
                var descriptions = await ReadDescriptionsAsync(context, client, agents, cancellationToken);
                _format.WriteUntrusted(
                    context.Output,
                    [
                        ["Node", "Requests Per Second", "CPU Percent", "Open", "Address", "Accessor ID", "Description"],
                        .. agents.SelectMany(agent =>
                            (agent.Clients ?? []).Select(it => FormatRow(agent.Node, it, descriptions))
                        ),
                    ]
                );
                context.Output.Flush();
                foreach (var silent in agents.Where(static it => it.Error.Length > 0))
                {
                    context.Error.WriteLine(
                        Columns.Printable($"The server {silent.Node} is not reporting: {silent.Error}")
                    );
                }

                return ExitCodes.Success;
            }
        );
    }

    private static async Task<IReadOnlyList<AgentClients>> ListAsync(
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await client.Status.ClientsAsync(cancellationToken);
        }
        catch (ApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            throw new CommandException(
                "The agent does not count its clients, because it runs Praetor 1.0 or Consul. Select a newer agent with -http-addr"
            );
        }
    }

    private static async Task<Dictionary<string, string>> ReadDescriptionsAsync(
        CommandContext context,
        ApiClient client,
        IReadOnlyList<AgentClients> agents,
        CancellationToken cancellationToken
    )
    {
        // The agents' built-in tokens have a name instead of an ID.
        var accessors = agents
            .SelectMany(static it => it.Clients ?? [])
            .Select(static it => it.AccessorID)
            .Where(static it => Guid.TryParse(it, out _))
            .Distinct(StringComparer.Ordinal);
        var descriptions = new Dictionary<string, string>(StringComparer.Ordinal);
        try
        {
            foreach (var accessor in accessors)
            {
                descriptions[accessor] =
                    (await client.Acl.FindTokenAsync(accessor, cancellationToken))?.Description ?? "";
            }
        }
        catch (ApiException failure)
        {
            // The figures are still useful, and are needed most when the cluster has no leader.
            var cause = failure.Status == HttpStatusCode.Forbidden ? "the ACL token lacks acl:read" : failure.Message;
            context.Error.WriteLine($"The descriptions of the tokens are missing: {cause}");
        }

        return descriptions;
    }

    private static string[] FormatRow(string node, BusyClient client, Dictionary<string, string> descriptions) =>
        [
            node,
            Invariant($"{client.RequestsPerSecond:F1}"),
            Invariant($"{client.ProcessorPercent:F1}"),
            Invariant($"{client.OpenRequests}"),
            client.Address.Length > 0 ? client.Address : "-",
            client.AccessorID.Length > 0 ? client.AccessorID : "-",
            client.Handshakes ? "TLS handshakes" : descriptions.GetValueOrDefault(client.AccessorID, ""),
        ];
}
