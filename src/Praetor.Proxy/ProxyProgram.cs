using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Platform.Network;
using Praetor.Processes.Self;
using Praetor.Proxy.Http;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Sources;
using Praetor.Proxy.Tracing;

namespace Praetor.Proxy;

/// <summary>The options of one <c>connect proxy</c> process.</summary>
public sealed record ProxyOptions
{
    /// <summary>One for each sidecar or gateway. They share no key, no token and no connection.</summary>
    public required IReadOnlyList<ProxySource> Sources { get; init; }

    /// <summary>How long connections may stay open after the signal to stop.</summary>
    public required TimeSpan DrainTime { get; init; }

    /// <summary>The loopback address of all admin pages; null for none.</summary>
    public IPEndPoint? Admin { get; init; }

    /// <summary>The address of <c>/metrics</c> and <c>/ready</c>; null for none.</summary>
    public IPEndPoint? Metrics { get; init; }

    /// <summary>The address of <c>/ready</c> alone; null for none.</summary>
    public IPEndPoint? Readiness { get; init; }

    /// <summary>Where the proxies send their spans; null turns tracing off.</summary>
    public SpanCollector? Collector { get; init; }

    /// <summary>
    /// A loop that coordinates with the previous and the next process; null for none. It gets a function that returns
    /// why the proxies are not ready for traffic, or null if they are ready.
    /// </summary>
    public Func<Func<string?>, CancellationToken, Task>? Handover { get; init; }
}

/// <summary>Runs the built-in proxy. See docs/internals/proxy.md for its structure.</summary>
/// <param name="time">The clock of all timeouts.</param>
public sealed partial class ProxyProgram(ILoggerFactory loggers, TimeProvider time)
{
    // Enough for a scrape with a few cookies.
    private const int AdminHeadersKiB = 60;

    // A large host can run dozens of sidecars, and eight threads forward more requests than most applications serve.
    private const string SocketThreadsVariable = "DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT";
    private const int SocketThreadsMax = 8;

    private readonly ILogger _logger = loggers.CreateLogger<ProxyProgram>();

    /// <summary>
    /// Gives the process one socket thread for each core, up to eight, unless the user has set the number. These
    /// threads carry the traffic, and .NET would start only one. Call this before the process uses its first socket.
    /// </summary>
    public static void ConfigureSocketThreads()
    {
        if (Environment.GetEnvironmentVariable(SocketThreadsVariable) is null)
        {
            var count = Math.Min(Environment.ProcessorCount, SocketThreadsMax);
            Environment.SetEnvironmentVariable(SocketThreadsVariable, $"{count}");
        }
    }

    /// <summary>
    /// Serves traffic until the drain completes. Returns false if a loop has failed, and logs that failure.
    /// </summary>
    /// <param name="draining">Begins the drain.</param>
    /// <param name="stopping">Aborts the drain, and closes all connections.</param>
    public async Task<bool> RunAsync(ProxyOptions plan, CancellationToken draining, CancellationToken stopping)
    {
        OpenFileLimit.Raise();
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var hasFailed = false;
        var loops = new Background(
            loggers.CreateLogger<Background>(),
            (_, _) =>
            {
                hasFailed = true;
                ended.Cancel();
            }
        );
        var log = new ProxyLog(string.Join(',', plan.Sources.Select(static it => it.Id)), _logger, time);
        var services = new ProxyServices(time, _logger, new SocketWebClient(time), new AccessLogWriter(log));
        var descriptors = new DescriptorLimit(OpenFileLimit.Current, time, loggers.CreateLogger<DescriptorLimit>());
        using var authorizers = services.Authorizers;
        using var servers = new HttpServers(log, time);

        // It is disposed after the last connection has closed, and then sends the remaining spans.
        using var tracing = plan.Collector is { } collector ? new ProxyTracing(collector, services) : null;
        List<RunningProxy> proxies =
        [
            .. plan.Sources.Select(it => new RunningProxy(it, services, servers, descriptors, tracing?.Start(it))),
        ];
        var (visitors, pages) = (new AcceptedConnections(descriptors, log), new AdminPages(proxies, services.Metrics));

        // The access log writer outlives the connections, so that it writes their last lines.
        using var logged = new CancellationTokenSource();
        var writing = services.AccessLogs.RunAsync(logged.Token);
        proxies.ForEach(it => it.Start(loops, ended.Token));
        List<ListeningPort> pagePorts = [];
        Offer(plan.Admin, pages.ServeAllAsync);
        Offer(plan.Metrics, pages.ServeMetricsAsync);
        Offer(plan.Readiness, pages.ServeReadinessAsync);
        if (plan.Handover is { } handover)
        {
            loops.Run("handover", token => handover(ValidateAny, token), ended.Token);
        }

        await DrainAsync(proxies, pagePorts, plan.DrainTime, draining, ended.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        ended.Cancel();
        await loops.StoppedAsync();
        await Task.WhenAll(proxies.Select(static it => it.Connections.CloseAsync()).Append(visitors.CloseAsync()));
        proxies.ForEach(static it => it.Dispose());
        logged.Cancel();
        await QueuedOutput.AwaitLastLinesAsync(writing, time);
        return !hasFailed;

        string? ValidateAny() => proxies.Select(static it => it.Validate()).FirstOrDefault(static it => it is not null);

        void Offer(IPEndPoint? address, RequestDelegate page)
        {
            if (address is not null)
            {
                var port = new ListeningPort(
                    string.Join(',', plan.Sources.Select(static it => it.Owner)),
                    address,
                    "",
                    socket => visitors.Begin(socket, address, it => servers.ServeAsync(it, AdminHeadersKiB, page)),
                    log,
                    time
                );
                pagePorts.Add(port);
                loops.Run($"port {address}", port.RunAsync, ended.Token);
            }
        }
    }

    private async Task DrainAsync(
        List<RunningProxy> proxies,
        List<ListeningPort> pagePorts,
        TimeSpan drainTime,
        CancellationToken draining,
        CancellationToken ended
    )
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(draining, ended);
        await Task.Delay(Timeout.InfiniteTimeSpan, time, either.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        ended.ThrowIfCancellationRequested();
        LogDraining(_logger, proxies.Sum(static it => it.Connections.All.Count()), drainTime.TotalSeconds);
        using var timeout = new ResettableTimeout(drainTime, time, ended);
        await new Drain(proxies, pagePorts, time).RunAsync(timeout.Token);
    }

    [LoggerMessage(
        LogLevel.Information,
        "Draining {Count} open connections. The proxy will exit when they have closed, after {Seconds} s, or on a second signal"
    )]
    private static partial void LogDraining(ILogger logger, int count, double seconds);
}
