using System.Text;
using System.Text.Json.Nodes;
using Praetor.Model.Services;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.RestClient;

namespace Praetor.Proxy.Sources;

/// <summary>Keeps a proxy that was started with <c>-service NAME -register</c> registered while it runs.</summary>
internal sealed class OwnRegistration(ApiClient client, AgentService sidecar, ProxyLog log, TimeProvider time)
{
    // A third of the check's time to live.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LeaveTimeMax = TimeSpan.FromSeconds(2);

    // A successor process registers the same ID. This metadata key shows which process owns the registration.
    private const string MarkKey = "praetor-process";
    private readonly string _mark = Random.Shared.GetHexString(16, lowercase: true);

    private string CheckId => $"{sidecar.ID}-ttl";

    /// <summary>
    /// Registers the proxy once it has its public listener, and again if the agent loses the registration. Deregisters
    /// it at shutdown, unless another process has replaced the registration.
    /// </summary>
    public async Task RunAsync(ProxyTables tables, CancellationToken stopping)
    {
        for (
            var changed = tables.Changed;
            !tables.Held.ContainsKey((TypeUrls.Listeners, ApiResources.PublicListenerName));
            changed = tables.Changed
        )
        {
            await changed.WaitAsync(stopping);
        }

        try
        {
            for (var isRegistered = false; ; await Task.Delay(isRegistered ? Interval : Interval / 10, time, stopping))
            {
                isRegistered = await TryAsync(
                    isRegistered
                        ? client.Agent.UpdateCheckAsync(CheckId, """{"Status":"passing"}"""u8.ToArray(), stopping)
                        : client.Agent.RegisterServiceAsync(Definition(), stopping)
                );
            }
        }
        finally
        {
            using var late = new CancellationTokenSource(LeaveTimeMax, time);
            await TryAsync(LeaveAsync(late.Token));
        }
    }

    private async Task LeaveAsync(CancellationToken cancellationToken)
    {
        var registered = await client.Agent.ServiceAsync(sidecar.ID, "", cancellationToken);
        if (registered.Meta?.GetValueOrDefault(MarkKey) == _mark)
        {
            await client.Agent.DeregisterServiceAsync(sidecar.ID, cancellationToken);
        }
    }

    private async Task<bool> TryAsync(Task request)
    {
        try
        {
            await request;
            return true;
        }
        catch (ApiException failure)
        {
            log.Failed("source", $"cannot keep the proxy's registration up to date: {failure.Message}");
            return false;
        }
    }

    private byte[] Definition() =>
        Encoding.UTF8.GetBytes(
            new JsonObject
            {
                ["Kind"] = sidecar.Kind,
                ["ID"] = sidecar.ID,
                ["Name"] = sidecar.Service,
                // A wildcard address is omitted, so that clients use the node's address.
                ["Address"] = sidecar.Address is "0.0.0.0" or "::" ? "" : sidecar.Address,
                ["Port"] = sidecar.Port,
                ["Meta"] = new JsonObject { [MarkKey] = _mark },
                ["Proxy"] = new JsonObject { ["DestinationServiceName"] = sidecar.Proxy?.DestinationServiceName },
                ["Check"] = new JsonObject
                {
                    ["CheckID"] = CheckId,
                    ["Name"] = "proxy heartbeat",
                    ["TTL"] = "30s",
                    ["Status"] = "passing",
                },
            }.ToJsonString()
        );
}
