using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;
using Praetor.RestClient;

namespace Praetor.Cli.Peerings;

/// <summary>Lists the services that are exported to a peer: <c>peering exported-services</c>.</summary>
internal sealed class PeeringExportsCommand : PeeringCommand
{
    private readonly GoFlag<string> _name;

    public PeeringExportsCommand()
    {
        _name = AddName();
        AddFormat();
    }

    protected override string Usage => "praetor peering exported-services [options] -name NAME";

    protected override string Description =>
        """
            Lists the exported services that this cluster last sent to a peer.

                $ praetor peering exported-services -name west
            """;

    protected override string Failure => "Error reading peering";

    protected override async Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var peering =
            await client.Peerings.ReadAsync(_name.Value, Reading, cancellationToken)
            ?? throw new CommandException($"No peering with name {_name.Value} found.");
        var names = peering.StreamStatus.ExportedServices ?? [];
        return WritesJson ? $"[{string.Join(',', names.Select(ToJson))}]" : string.Join('\n', names);
    }

    private static string ToJson(string name) => $$"""{"ID":"{{JsonEncodedText.Encode(name, GoJson.Encoder)}}"}""";
}
