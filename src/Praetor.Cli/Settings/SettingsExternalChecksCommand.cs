using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.ExternalChecks;

namespace Praetor.Cli.Settings;

/// <summary>Shows or replaces the networks that the servers may probe: <c>settings external-checks</c>.</summary>
internal sealed class SettingsExternalChecksCommand : ApiCommand
{
    private readonly GoFlag<IReadOnlyList<string>> _allow;

    public SettingsExternalChecksCommand()
        : base(HttpFlagKinds.Client) =>
        _allow = Flags.AddList("allow", "A `network` that the servers may probe, in CIDR notation. May be repeated.");

    protected override string Usage => "praetor settings external-checks [options] [off]";

    protected override string Description =>
        """
            Lets the leader run the HTTP and TCP checks of external nodes. -allow replaces
            the list of networks that the servers may probe. A check whose address is
            outside these networks becomes critical. With "off", each check keeps its last
            status. A change requires operator:write.

            Without arguments, the command only shows the setting and the check definitions
            in the catalog. Review these definitions before you allow a network.

                $ praetor settings external-checks
                $ praetor settings external-checks -allow 10.20.0.0/16
                $ praetor settings external-checks off
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var isOff = arguments is ["off"] && !_allow.IsSet;
        if (!isOff && arguments.Count > 0)
        {
            return Task.FromResult(FailWithHelp(context, "Pass each network with -allow, or pass only \"off\"."));
        }

        var isChange = isOff || _allow.IsSet;
        return RequestAsync(
            context,
            $"Error {(isChange ? "changing" : "reading")} the setting for external checks",
            async client =>
            {
                // Read first, so that a failed read leaves the setting unchanged.
                var warnings = isOff ? [] : await ExternalCheckWarnings.ReadAsync(client, cancellationToken);
                var report = await client.Settings.GetExternalChecksAsync(cancellationToken);
                if (isChange && _allow.Value.ToHashSet(StringComparer.Ordinal).SetEquals(report.Networks ?? []))
                {
                    CommandOutcome.Unchanged("the cluster already has this setting.").Print(context);
                }
                else if (isChange)
                {
                    await client.Settings.SetExternalChecksAsync(new() { Networks = _allow.Value }, cancellationToken);
                    report = report with { Networks = _allow.Value };
                }

                Print(context, report);
                foreach (var line in warnings)
                {
                    context.Error.WriteLine(line);
                }

                return ExitCodes.Success;
            }
        );
    }

    private static void Print(CommandContext context, ExternalCheckReport report)
    {
        context.Output.WriteLine(SettingsText.Describe(report));
        if (report.Checks is { Count: > 0 } checks)
        {
            var rows = checks.Select(static it =>
                new[] { it.Node, it.External ? "yes" : "no", it.CheckID, it.Target }.Select(Columns.Printable).ToArray()
            );
            context.Output.WriteLine("");
            context.Output.WriteLine(
                Columns.Format([
                    ["Node", "External", "Check", "Target"],
                    .. rows,
                ])
            );
        }

        if (report.Filtered)
        {
            context.Output.WriteLine(
                "The catalog has further check definitions. To list them, use a token that can read all nodes and services."
            );
        }
    }
}
