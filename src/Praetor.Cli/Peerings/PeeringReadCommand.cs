using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;
using Praetor.RestClient;

namespace Praetor.Cli.Peerings;

/// <summary>Shows a peering: <c>peering read</c>.</summary>
internal sealed class PeeringReadCommand : PeeringCommand
{
    private readonly GoFlag<string> _name;

    public PeeringReadCommand()
    {
        _name = AddName();
        AddFormat();
    }

    protected override string Usage => "praetor peering read [options] -name NAME";

    protected override string Description =>
        """
            Shows a peering. If the peering is failing, the output includes the cause and
            the time at which the failure began.

                $ praetor peering read -name west
            """;

    protected override string Failure => "Error reading peering";

    protected override async Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var peering =
            await client.Peerings.ReadAsync(_name.Value, Reading, cancellationToken)
            ?? throw new CommandException($"No peering with name {_name.Value} found.");
        return WritesJson ? DecodeUtf8(GoJson.Encode(peering, GoJson.Compact)) : PeeringText.Format(peering);
    }
}
