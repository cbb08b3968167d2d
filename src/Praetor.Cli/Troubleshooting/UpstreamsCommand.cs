using Praetor.Cli.Running;
using Praetor.Model.Mesh;
using Praetor.RestClient.Requests;

namespace Praetor.Cli.Troubleshooting;

/// <summary>
/// Lists an Envoy's upstreams in the form that <c>troubleshoot proxy</c> accepts: <c>troubleshoot upstreams</c>.
/// </summary>
internal sealed class UpstreamsCommand : Command
{
    private readonly EnvoyAdmin _admin;

    public UpstreamsCommand() => _admin = new EnvoyAdmin(Flags);

    protected override string Usage => "praetor troubleshoot upstreams [options]";

    protected override string Description =>
        """
            Lists the IDs of the explicit upstreams of a running Envoy. For a transparent
            proxy, the command lists each upstream's IP addresses, whether it has a
            virtual IP address, and its clusters.

                $ praetor troubleshoot upstreams
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var dump = await _admin
            .RequestAsync(context, ApiRequest.Get("/config_dump"), cancellationToken)
            .OrFailAsync("error calling GetUpstreams");
        var upstreams = new ConfigDump(dump).Upstreams.ToList();
        WriteSection(
            context,
            "Upstreams (explicit upstreams only)",
            [.. upstreams.Select(static it => it.Id).Where(static id => id.Length > 0).Distinct()]
        );
        WriteSection(
            context,
            "Upstream IPs (transparent proxy only)",
            [.. upstreams.Where(static it => it is { Id: "", Addresses.Count: > 0 }).Select(FormatLine).Distinct()]
        );
        context.Output.WriteLine("If an upstream of a transparent proxy is missing:");
        context.Output.WriteLine("-> Check that an intention allows this service to call it.");
        context.Output.WriteLine("-> Look up NAME.virtual.consul in DNS, and compare the address with those above.");
        return ExitCodes.Success;
    }

    private static string FormatLine(DumpedUpstream upstream)
    {
        var isVirtual = upstream.Addresses.Any(static it => VirtualIPForms.Parse(it) is not null);
        return $"[{string.Join(' ', upstream.Addresses)}] {(isVirtual ? "true" : "false")} [{string.Join(' ', upstream.Clusters)}]";
    }

    private static void WriteSection(CommandContext context, string title, List<string> lines)
    {
        context.Output.WriteLine($"==> {title} ({lines.Count})");
        lines.ForEach(context.Output.WriteLine);
        context.Output.WriteLine("");
    }
}
