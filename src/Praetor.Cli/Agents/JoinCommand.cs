using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Agents;

/// <summary>Makes an agent join a cluster: <c>join</c>.</summary>
internal sealed class JoinCommand : ApiCommand
{
    private readonly GoFlag<bool> _wan;

    public JoinCommand()
        : base(HttpFlagKinds.Partition) =>
        _wan = Flags.AddBool("wan", false, "Joins the WAN gossip pool, which contains the servers of all datacenters.");

    protected override string Usage => "praetor join [options] TOKEN | ADDRESS...";

    protected override string Description =>
        """
            With a join token from "praetor init" or "praetor machine invite", sets up
            this machine as a member of that cluster and starts its agent. This form is
            short for "praetor machine join", whose help describes its flags and their
            defaults. It accepts -bind, -config-dir, -data-dir, -new-token, -node, -repair
            and -start instead of the flags below.

            Pass - as TOKEN to read the join token from standard input. Other users of
            this machine can read a token that you pass as an argument.

            With addresses, tells a running agent to join the cluster of the agents at
            those addresses. The command succeeds if at least one address can be reached.

                $ praetor join - < join.token
                $ praetor join 10.0.0.11 10.0.0.12
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count == 0)
        {
            return Task.FromResult(FailWithHelp(context, "At least one address to join must be specified."));
        }

        return RequestAsync(
            context,
            "Error joining",
            async client =>
            {
                var joined = 0;
                foreach (var address in arguments)
                {
                    try
                    {
                        await client.Agent.JoinAsync(address, _wan.Value, cancellationToken);
                        joined++;
                    }
                    catch (ApiException failure)
                    {
                        // The other addresses are tried nevertheless.
                        context.Error.WriteFailure($"Error joining address '{address}': {failure.Message}");
                    }
                }

                if (joined == 0)
                {
                    return Fail(context, "Failed to join any nodes.");
                }

                context.Output.WriteLine($"Successfully joined cluster by contacting {joined} nodes.");
                return ExitCodes.Success;
            }
        );
    }
}
