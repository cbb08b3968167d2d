using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Peerings;

/// <summary>Deletes a peering: <c>peering delete</c>.</summary>
internal sealed class PeeringDeleteCommand : PeeringCommand
{
    private readonly GoFlag<string> _name;

    public PeeringDeleteCommand() => _name = AddName();

    protected override string Usage => "praetor peering delete [options] -name NAME";

    protected override string Description =>
        """
            Deletes a peering. The servers notify the peer if it is reachable, and then
            remove all data that they imported from the peer.

                $ praetor peering delete -name west
            """;

    protected override string Failure => $"Error deleting peering for {_name.Value}";

    protected override async Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken)
    {
        await client.Peerings.DeleteAsync(_name.Value, cancellationToken);
        return $"Successfully submitted peering connection, {_name.Value}, for deletion";
    }
}
