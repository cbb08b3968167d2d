using Praetor.Client;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;
using Praetor.Model.Peerings;

namespace Praetor.Cli.Peerings;

/// <summary>Generates a token for another cluster: <c>peering generate-token</c>.</summary>
internal sealed class PeeringTokenCommand : PeeringCommand
{
    private readonly GoFlag<string> _name;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _meta;
    private readonly GoFlag<IReadOnlyList<string>> _addresses;

    public PeeringTokenCommand()
    {
        (_name, _meta) = (AddName(), AddMeta());
        _addresses = Flags.AddList(
            "server-external-addresses",
            "The only addresses that the peer is to dial, as host:port with commas between them, such as that of a load balancer."
        );
        AddFormat();
    }

    protected override string Usage => "consul peering generate-token [options] -name NAME";

    protected override string Description =>
        "Generates a token with which another cluster can establish a peering, once. It replaces an unused token for the same name. Keep it secret.";

    protected override string Failure => $"Error generating peering token for {_name.Value}";

    protected override async Task<string> AnswerAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var parameters = new PeeringParameters
        {
            PeerName = _name.Value,
            Meta = _meta.Value,
            ServerExternalAddresses =
            [
                .. _addresses.Value.SelectMany(static it =>
                    it.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                ),
            ],
        };
        var reply = await client.Peerings.GenerateTokenAsync(parameters, cancellationToken);
        return WritesJson ? TextOf(GoJson.Encode(reply, GoJson.Compact)) : reply.PeeringToken;
    }
}
