using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Operators;

/// <summary>Removes a server from the Raft peers: <c>operator raft remove-peer</c>.</summary>
internal sealed class RaftRemovePeerCommand : ApiCommand
{
    private readonly GoFlag<string> _address;
    private readonly GoFlag<string> _id;

    public RaftRemovePeerCommand()
        : base(HttpFlagKinds.Server)
    {
        _address = Flags.AddString("address", "", "The server's address, as `host:port`.");
        _id = Flags.AddString("id", "", "The server's ID.");
    }

    protected override string Usage => "praetor operator raft remove-peer [options]";

    protected override string Description =>
        """
            Removes a failed server from the Raft peers. Use this command if the server
            cannot leave by itself and "praetor force-leave" does not remove it.

                $ praetor operator raft remove-peer -address 10.0.0.13:8300
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        const string Failure = "Error removing peer";
        var (address, id) = (_address.Value, _id.Value);
        if (address.Length == 0 && id.Length == 0)
        {
            return Task.FromResult(Fail(context, $"{Failure}: an address or id is required for the peer to remove"));
        }

        if (address.Length > 0 && id.Length > 0)
        {
            return Task.FromResult(Fail(context, $"{Failure}: cannot give both an address and id"));
        }

        return RequestAsync(
            context,
            Failure,
            async client =>
            {
                if (id.Length > 0)
                {
                    await client.Operator.RemovePeerByIdAsync(id, cancellationToken);
                    context.Output.WriteLine($"Removed peer with id {GoQuote.Quote(id)}");
                }
                else
                {
                    await client.Operator.RemovePeerByAddressAsync(address, cancellationToken);
                    context.Output.WriteLine($"Removed peer with address {GoQuote.Quote(address)}");
                }

                return ExitCodes.Success;
            }
        );
    }
}
