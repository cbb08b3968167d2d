using Praetor.Foundation.Flags;
using Praetor.Model.Peerings;
using Praetor.RestClient;

namespace Praetor.Cli.Peerings;

/// <summary>Establishes a peering with another cluster's token: <c>peering establish</c>.</summary>
internal sealed class PeeringEstablishCommand : PeeringCommand
{
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _token;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;

    public PeeringEstablishCommand()
    {
        (_name, _meta) = (AddName(), AddMeta());
        _token = AddRequired("peering-token", "The token that the other cluster has generated. Required.");
    }

    protected override string Usage => "praetor peering establish [options] -name NAME -peering-token TOKEN";

    protected override string Description =>
        """
            Establishes a peering with the cluster that generated the peering token. The
            servers of this cluster must be able to reach the addresses in the token.

                $ praetor peering establish -name east -peering-token "$TOKEN"
            """;

    protected override string Failure => $"Error establishing peering for {_name.Value}";

    protected override async Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var parameters = new PeeringParameters
        {
            PeerName = _name.Value,
            PeeringToken = _token.Value,
            Meta = _meta.Value,
        };
        await client.Peerings.EstablishAsync(parameters, cancellationToken);
        return $"Successfully established peering connection with {_name.Value}";
    }
}
