using Praetor.Model.Json;
using Praetor.RestClient;

namespace Praetor.Cli.Peerings;

/// <summary>Lists the peerings: <c>peering list</c>.</summary>
internal sealed class PeeringListCommand : PeeringCommand
{
    public PeeringListCommand() => AddFormat();

    protected override string Usage => "praetor peering list [options]";

    protected override string Description =>
        """
            Lists the peerings of this cluster, with their states and how many services
            they import and export.

                $ praetor peering list
            """;

    protected override string Failure => "Error listing peerings";

    protected override async Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var peerings = await client.Peerings.ListAsync(Reading, cancellationToken);
        return WritesJson ? DecodeUtf8(GoJson.EncodeList(peerings, GoJson.Compact))
            : peerings.Count == 0 ? "There are no peering connections."
            : PeeringText.FormatTable(peerings);
    }
}
