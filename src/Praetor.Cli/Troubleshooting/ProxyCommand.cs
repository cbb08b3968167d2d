using System.Text.Json;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient.Requests;

namespace Praetor.Cli.Troubleshooting;

/// <summary>Checks what an Envoy needs to reach one upstream: <c>troubleshoot proxy</c>.</summary>
internal sealed class ProxyCommand : Command
{
    private readonly EnvoyAdmin _admin;
    private readonly GoFlag<string> _id;
    private readonly GoFlag<string> _address;

    public ProxyCommand()
    {
        _admin = new EnvoyAdmin(Flags);
        _id = Flags.AddString(
            "upstream-envoy-id",
            "",
            "The ID of an explicit upstream, from the output of \"troubleshoot upstreams\"."
        );
        _address = Flags.AddString("upstream-ip", "", "The IP address of an upstream in transparent mode.");
    }

    protected override string Usage => "praetor troubleshoot proxy [options]";

    protected override string Description =>
        """
            Checks the certificates of a running Envoy, and its listener, route, clusters
            and endpoints for one upstream. The exit code is 1 if a check fails.

                $ praetor troubleshoot proxy -upstream-envoy-id db
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_id.Value.Length > 0 == _address.Value.Length > 0)
        {
            return Fail(context, "Exactly one of -upstream-envoy-id and -upstream-ip is required");
        }

        Task<JsonElement> RequestAsync(ApiRequest request) =>
            _admin.RequestAsync(context, request, cancellationToken).OrFailAsync("Error running the tests");

        var dump = new ConfigDump(await RequestAsync(ApiRequest.Get("/config_dump")));
        var clusters = await RequestAsync(ApiRequest.Get("/clusters").With("format", "json"));
        var certificates = await RequestAsync(ApiRequest.Get("/certs"));
        var filter = $"{ProxyFindings.RejectedCounter}|{ProxyFindings.FailedCounter}";
        var counters = await RequestAsync(ApiRequest.Get("/stats").With("format", "json").With("filter", filter));
        List<Finding> findings =
        [
            ProxyFindings.CheckCertificates(certificates, context.Clock.GetUtcNow()),
            .. ProxyFindings.CheckCounters(counters),
            .. ProxyFindings.CheckUpstream(dump, clusters, _id.Value + _address.Value),
        ];
        context.Output.WriteLine("==> Validation");
        foreach (var (text, advice) in findings)
        {
            context.Output.WriteLine(advice is null ? $" ✓ {text}" : $" ! {text}\n  -> {advice}");
        }

        return findings.Exists(static it => it is { Advice: not null, IsHistory: false })
            ? ExitCodes.Failure
            : ExitCodes.Success;
    }
}
