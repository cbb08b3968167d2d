using System.Threading.Channels;
using Envoy.Service.Discovery.V3;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Model.Services;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.RestClient;

namespace Praetor.Proxy.Sources;

/// <summary>
/// Builds a sidecar's configuration from the agent's HTTP API. It is used if the agent has no gRPC port, or the proxy
/// is not registered. The proxy then forwards only at the TCP level, as Consul's <c>connect proxy</c> does.
/// </summary>
/// <param name="client">Has the service's token.</param>
/// <param name="sidecar">The registration, or its equivalent from the command line.</param>
/// <param name="isRegistered">Whether the agent has that registration. If so, it is watched for changes.</param>
public sealed class ApiSource(ApiClient client, AgentService sidecar, bool isRegistered)
    : ProxySource(sidecar.ID, sidecar.Proxy?.DestinationServiceName ?? "")
{
    /// <summary>Whether a proxy that is not registered registers itself while it runs.</summary>
    public bool Registers { get; init; }

    /// <summary>Completes the warning that the proxy cannot use xDS, with the cause and the remedy.</summary>
    public string XdsAdvice { get; init; } =
        "it runs with -service. Register a sidecar, and run that sidecar with -sidecar-for";

    internal override Task RunAsync(ProxyTables tables, ProxyLog log, TimeProvider time, CancellationToken stopping) =>
        Registers
            ? UntilFirstEndsAsync(
                [
                    token => FollowRegistrationsAsync(tables, log, time, token),
                    token => new OwnRegistration(client, sidecar, log, time).RunAsync(tables, token),
                ],
                stopping
            )
            : FollowRegistrationsAsync(tables, log, time, stopping);

    /// <summary>
    /// Runs loops concurrently. When one finishes, this cancels the others and propagates the first loop's result.
    /// </summary>
    private static async Task UntilFirstEndsAsync(
        IEnumerable<Func<CancellationToken, Task>> loops,
        CancellationToken stopping
    )
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        Task[] running = [.. loops.Select(run => run(ended.Token))];
        var first = await Task.WhenAny(running);
        ended.Cancel();
        await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first;
    }

    private async Task FollowRegistrationsAsync(
        ProxyTables tables,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        log.Configured("the HTTP API");
        log.Note(
            "without xDS the proxy forwards TCP connections directly to healthy instances. It ignores routers, "
                + "splitters, resolvers, gateways and transparent mode, "
                + "and denies sources whose intentions have permissions or a JWT. "
                + $"The proxy cannot use xDS, because {XdsAdvice}"
        );
        var isIPv6Node = await IsIPv6NodeAsync(log, time, stopping);
        for (var current = sidecar; ; )
        {
            await UntilFirstEndsAsync(
                [
                    token => FollowAsync(current, isIPv6Node, tables, log, time, token),
                    async token => current = await NextRegistrationAsync(current, log, time, token),
                ],
                stopping
            );
        }
    }

    /// <summary>Waits until the agent responds, without which the proxy would get no certificate either.</summary>
    private async Task<bool> IsIPv6NodeAsync(ProxyLog log, TimeProvider time, CancellationToken stopping)
    {
        for (var failures = 1; ; failures++)
        {
            try
            {
                return await client.Agent.IsIPv6NodeAsync(stopping) == true;
            }
            catch (ApiException failure)
            {
                log.Failed("source", $"cannot read the address family of the agent, will retry: {failure.Message}");
            }

            await Task.Delay(Retries.After(failures), time, stopping);
        }
    }

    private async Task<AgentService> NextRegistrationAsync(
        AgentService known,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        await Task.Delay(isRegistered ? TimeSpan.Zero : Timeout.InfiniteTimeSpan, time, stopping);
        for (var failures = 1; ; failures++)
        {
            try
            {
                if (
                    await client.Agent.ServiceAsync(Id, known.ContentHash, stopping) is var newest
                    && newest.ContentHash != known.ContentHash
                )
                {
                    return newest;
                }

                failures = 1;
            }
            catch (ApiException failure)
            {
                log.Failed(
                    "source",
                    $"cannot read the proxy's registration, so the proxy keeps using the last known registration: {failure.Message}"
                );
            }

            await Task.Delay(Retries.After(failures), time, stopping);
        }
    }

    /// <summary>
    /// Runs the watches for one version of the registration, and rebuilds the resources after each change.
    /// </summary>
    private async Task FollowAsync(
        AgentService registration,
        bool isIPv6Node,
        ProxyTables tables,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        var changes = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
        );
        var watches = new SidecarWatches(client, registration);
        var loops = watches.Watches.Select<IApiWatch, Func<CancellationToken, Task>>(it =>
            token => it.RunAsync(() => changes.Writer.TryWrite(true), Retries, log, time, token)
        );
        await UntilFirstEndsAsync([BuildAsync, .. loops], stopping);

        async Task BuildAsync(CancellationToken ended)
        {
            while (await changes.Reader.ReadAsync(ended))
            {
                if (ApiResources.Build(registration, watches, log) is { } resources)
                {
                    Replace(tables, TypeUrls.Clusters, resources.Clusters());
                    Replace(tables, TypeUrls.Listeners, resources.Listeners(isIPv6Node));
                }
            }
        }
    }

    /// <param name="all">
    /// The resources by name. A null value keeps a resource unchanged, because its data has not arrived yet.
    /// </param>
    private static void Replace(ProxyTables tables, string type, Dictionary<string, IMessage?> all) =>
        tables.Apply(
            type,
            all.Where(it => it.Value?.Equals(tables.Held.GetValueOrDefault((type, it.Key))?.Message) == false)
                .Select(static it => new Resource { Name = it.Key, Resource_ = Any.Pack(it.Value) }),
            tables.Held.Keys.Where(it => it.Type == type && !all.ContainsKey(it.Name)).Select(static it => it.Name)
        );
}
