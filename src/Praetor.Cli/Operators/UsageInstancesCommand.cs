using System.Globalization;
using System.Text;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Json;
using Praetor.Model.Operations;

namespace Praetor.Cli.Operators;

/// <summary>Counts services, instances and nodes: <c>operator usage instances</c>.</summary>
internal sealed class UsageInstancesCommand : ApiCommand
{
    private readonly GoFlag<bool> _allDatacenters;
    private readonly GoFlag<bool> _billable;
    private readonly GoFlag<bool> _connect;
    private readonly TableFormat _format;

    public UsageInstancesCommand()
        : base(HttpFlagKinds.Server)
    {
        _format = new TableFormat(Flags);
        _allDatacenters = Flags.AddBool("all-datacenters", false, "Counts in all datacenters.");
        _billable = Flags.AddBool(
            "billable",
            false,
            "Shows only the instances that are not part of Consul or the mesh."
        );
        _connect = Flags.AddBool("connect", false, "Shows only the instances that are part of the mesh.");
    }

    protected override string Usage => "praetor operator usage instances [options]";

    protected override string Description =>
        """
            Counts the services, service instances and nodes of one datacenter or of all
            datacenters.

                $ praetor operator usage instances -all-datacenters
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) =>
        _billable.Value && _connect.Value
            ? Task.FromResult(Fail(context, "Cannot specify both -billable and -connect flags"))
            : RequestAsync(
                context,
                "Error fetching usage information",
                async client =>
                {
                    var usage = await client.Operator.UsageAsync(_allDatacenters.Value, Reading, cancellationToken);
                    if (_format.IsJson)
                    {
                        context.Output.Write([
                            .. GoJson.Encode(new UsageReply { Usage = usage }, GoJson.Pretty),
                            (byte)'\n',
                        ]);
                        return ExitCodes.Success;
                    }

                    var showsAll = !_billable.Value && !_connect.Value;
                    if (showsAll || _billable.Value)
                    {
                        context.Output.Write(Totals(usage));
                        context.Output.WriteLine("Billable Services");
                        context.Output.WriteLine(Billable(usage, _allDatacenters.Value));
                        context.Output.WriteLine("");
                        context.Output.WriteLine("Nodes");
                        context.Output.WriteLine(Nodes(usage));
                    }

                    if (showsAll)
                    {
                        context.Output.WriteLine("");
                    }

                    if (showsAll || _connect.Value)
                    {
                        context.Output.WriteLine("Connect Services");
                        context.Output.Write(Connect(usage, _allDatacenters.Value));
                    }

                    return ExitCodes.Success;
                }
            );

    private static string Totals(IReadOnlyDictionary<string, ServiceUsage> usage)
    {
        var text = new StringBuilder();
        text.Append(
            Invariant($"Billable Service Instances Total: {usage.Sum(it => it.Value.BillableServiceInstances)}\n")
        );
        foreach (var (datacenter, counts) in usage)
        {
            text.Append(Invariant($"{datacenter} Billable Service Instances: {counts.BillableServiceInstances}\n"));
        }

        return text.Append('\n').ToString();
    }

    private static string Billable(IReadOnlyDictionary<string, ServiceUsage> usage, bool byDatacenter)
    {
        var rows = usage.Select(it =>
            (string[])[it.Key, Number(it.Value.Services), Number(it.Value.BillableServiceInstances)]
        );
        return byDatacenter
            ? TabbedText.Format([
                ["Datacenter", "Services", "Service instances"],
                .. rows,
                ["", "", ""],
                [
                    "Total",
                    Number(usage.Sum(static it => it.Value.Services)),
                    Number(usage.Sum(static it => it.Value.BillableServiceInstances)),
                ],
            ])
            : TabbedText.Format([
                ["Services", "Service instances"],
                .. rows.Select(static row => row[1..]),
            ]);
    }

    private static string Nodes(IReadOnlyDictionary<string, ServiceUsage> usage) =>
        TabbedText.Format([
            // Consul's header has a third column, which is empty.
            ["Datacenter", "Count", "", ""],
            .. usage.Select(static it => (string[])[it.Key, Number(it.Value.Nodes)]),
            ["", ""],
            ["Total", Number(usage.Sum(static it => it.Value.Nodes))],
        ]);

    private static string Connect(IReadOnlyDictionary<string, ServiceUsage> usage, bool byDatacenter)
    {
        var rows =
            from it in usage
            from kind in it.Value.ConnectServiceInstances ?? new SortedList<string, int>()
            orderby it.Key, kind.Key
            select (string[])[it.Key, kind.Key, Number(kind.Value)];
        return byDatacenter
            ? TabbedText.Format([
                ["Datacenter", "Type", "Service instances"],
                .. rows,
                ["", "", ""],
                [
                    "Total",
                    "",
                    Number(usage.Sum(static it => it.Value.ConnectServiceInstances?.Sum(kind => kind.Value) ?? 0)),
                ],
            ])
            : TabbedText.Format([
                ["Type", "Service instances"],
                .. rows.Select(static row => row[1..]),
            ]);
    }

    private static string Number(int value) => value.ToString(CultureInfo.InvariantCulture);

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
