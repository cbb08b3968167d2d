using Praetor.Foundation.Flags;
using Praetor.Model.Json;
using Praetor.Model.Peerings;
using Praetor.RestClient;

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
            "A comma-separated list of host:port addresses that the peer dials instead of the servers' own "
                + "addresses. For example, pass the address of a load balancer."
        );
        AddFormat();
    }

    protected override string Usage => "praetor peering generate-token [options] -name NAME";

    protected override string Description =>
        """
            Generates a peering token, which another cluster can use once to establish a
            peering. The new token replaces any unused token for the same name. Keep the
            token secret.

                $ praetor peering generate-token -name west
            """;

    protected override string Failure => $"Error generating peering token for {_name.Value}";

    protected override async Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken)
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
        return WritesJson ? DecodeUtf8(GoJson.Encode(reply, GoJson.Compact)) : reply.PeeringToken;
    }
}
