using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>Exports a service to additional peers: <c>services export</c>.</summary>
internal sealed class ServicesExportCommand : ApiCommand
{
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _peers;
    private readonly GoFlag<string> _partitions;

    public ServicesExportCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _name = Flags.AddString("name", "", "The name of the service.");
        _peers = Flags.AddString("consumer-peers", "", "A comma-separated list of the peers that may use the service.");
        _partitions = Flags.AddString("consumer-partitions", "", "Only Consul Enterprise has partitions.");
    }

    protected override string Usage => "praetor services export [options] -name NAME -consumer-peers PEERS";

    protected override string Description =>
        """
            Exports a service to peered clusters. Existing exports of the service are
            kept.

                $ praetor services export -name=web -consumer-peers=east,west
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (ValidateFlags() is { } fault)
        {
            return Task.FromResult(Fail(context, fault));
        }

        return RequestAsync(
            context,
            "Error writing config entry",
            client => ExportAsync(context, client, cancellationToken)
        );
    }

    private string? ValidateFlags()
    {
        if (_name.Value.Length == 0)
        {
            return "Missing the required -name flag";
        }

        if (_peers.Value.Length == 0 && _partitions.Value.Length == 0)
        {
            return "Missing the required -consumer-peers or -consumer-partitions flag";
        }

        if (Names(_peers.Value).Contains(""))
        {
            return "Invalid peer \"\"";
        }

        if (Names(_partitions.Value).Contains(""))
        {
            return "Invalid partition \"\"";
        }

        return null;
    }

    private async Task<int> ExportAsync(CommandContext context, ApiClient client, CancellationToken cancellationToken)
    {
        var present = await client.ConfigEntries.ExportedServicesAsync(Reading, cancellationToken);
        var entry = With(present ?? new ExportedServices { Name = ExportedServices.Default }, Consumers());
        if (
            !await client.ConfigEntries.WriteAsync(
                GoJson.Encode(entry, GoJson.Compact),
                present?.ModifyIndex ?? 0,
                cancellationToken
            )
        )
        {
            return Fail(context, "Another client changed the exported services at the same time, please try again");
        }

        if (_partitions.Value.Length > 0)
        {
            context.Error.WriteLine(
                "WARNING: Only Consul Enterprise has partitions, so exports to them have no effect."
            );
        }

        var targets = string.Join(
            " and ",
            ((string[])[Named("cluster peers", _peers.Value), Named("partitions", _partitions.Value)]).Where(
                static text => text.Length > 0
            )
        );
        context.Output.WriteLine($"Successfully exported service {GoQuote.Quote(_name.Value)} to {targets}");
        return ExitCodes.Success;
    }

    private ExportedServices With(ExportedServices entry, IReadOnlyList<ServiceConsumer> consumers)
    {
        var services = (entry.Services ?? []).ToList();
        var at = services.FindIndex(service => service.Name == _name.Value);
        if (at < 0)
        {
            services.Add(new ExportedService { Name = _name.Value, Consumers = consumers });
        }
        else
        {
            var known = services[at].Consumers ?? [];
            services[at] = services[at] with { Consumers = [.. known, .. consumers.Except(known)] };
        }

        return entry with
        {
            Services = services,
        };
    }

    private List<ServiceConsumer> Consumers() =>
        [
            .. Names(_peers.Value).Select(static peer => new ServiceConsumer { Peer = peer }),
            .. Names(_partitions.Value).Select(static partition => new ServiceConsumer { Partition = partition }),
        ];

    private static string[] Names(string list) =>
        list.Length == 0 ? [] : list.Split(',', StringSplitOptions.TrimEntries);

    private static string Named(string kind, string list) => list.Length == 0 ? "" : $"{kind} {GoQuote.Quote(list)}";
}
