using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;

namespace Praetor.Cli.Services;

/// <summary>Lists the services that peers may use: <c>services exported-services</c>.</summary>
internal sealed class ServicesExportedCommand : ApiCommand
{
    private readonly GoFlag<string> _format;
    private readonly GoFlag<string> _filter;

    public ServicesExportedCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Partition)
    {
        _format = Flags.AddString("format", "pretty", "The format of the output, pretty or json.");
        _filter = Flags.AddString("filter", "", "Lists only services that match this expression.");
    }

    protected override string Usage => "praetor services exported-services [options]";

    protected override string Description =>
        """
            Lists the services that other clusters may use.

                $ praetor services exported-services
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        _format.Value is not ("pretty" or "json")
            ? Task.FromResult(Fail(context, $"Invalid format, valid formats are {{pretty|json}}"))
            : RequestAsync(
                context,
                "Error reading exported services",
                async client =>
                {
                    var options = Reading with { Filter = _filter.Value };
                    var services = await client.ConfigEntries.ResolvedExportsAsync(options, cancellationToken);
                    if (services.Count == 0)
                    {
                        context.Output.WriteLine("No exported services found");
                    }
                    else if (_format.Value == "json")
                    {
                        context.Output.WriteLine(Encoding.UTF8.GetString(GoJson.EncodeList(services, GoJson.Pretty)));
                    }
                    else
                    {
                        IEnumerable<IReadOnlyList<string>> rows = services.Select(it =>
                            (string[])[it.Service, string.Join(", ", it.Consumers.Peers ?? [])]
                        );
                        context.Output.Write(
                            Columns.Format([
                                ["Service", "Consumer Peers"],
                                .. rows,
                            ])
                        );
                    }

                    return ExitCodes.Success;
                }
            );
}
