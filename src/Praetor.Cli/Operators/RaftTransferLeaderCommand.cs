using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Operators;

/// <summary>Transfers the leadership to another server: <c>operator raft transfer-leader</c>.</summary>
internal sealed class RaftTransferLeaderCommand : ApiCommand
{
    private const string Failure = "Error transfering leadership";

    private readonly GoFlag<string> _id;

    public RaftTransferLeaderCommand()
        : base(HttpFlagKinds.Server) =>
        _id = Flags.AddString("id", "", "The ID of the new leader. The default is any server.");

    protected override string Usage => "praetor operator raft transfer-leader [options]";

    protected override string Description =>
        """
            Transfers the Raft leadership to another server, without waiting for an
            election timeout.

                $ praetor operator raft transfer-leader
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            context,
            Failure,
            async client =>
            {
                try
                {
                    await TransferAsync(client, cancellationToken);
                }
                catch (ApiException failure)
                {
                    // Consul's message also has no colon before the cause.
                    return Fail(context, $"{Failure}: Failed to transfer leadership {failure.Message}");
                }

                context.Output.WriteLine("Success");
                return ExitCodes.Success;
            }
        );

    /// <summary>
    /// Uses the ID only if it belongs to a server. Otherwise any server may become the leader, as with Consul's
    /// command, which always ignores the ID.
    /// </summary>
    private async Task TransferAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var target = _id.Value;
        if (target.Length > 0)
        {
            var servers = (await client.Operator.RaftConfigurationAsync(Reading, cancellationToken)).Servers ?? [];
            target = servers.Any(server => server.ID == target) ? target : "";
        }

        await client.Operator.TransferLeaderAsync(target, cancellationToken);
    }
}
