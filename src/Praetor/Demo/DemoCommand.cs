using Praetor.Cli.Running;
using Praetor.RestClient;

namespace Praetor.Demo;

/// <summary>
/// The command <c>demo</c>. It runs a cluster with a sample shop, and deletes the cluster when a signal arrives.
/// </summary>
internal sealed class DemoCommand : Command
{
    protected override string Usage => "praetor demo";

    protected override string Description =>
        """
            Runs three servers, a client agent and a sample shop in the service mesh. The
            web UI shows the shop's traffic, has buttons that cause failures, and measures
            how the cluster reacts.

            The demo listens only on loopback addresses and is not secured. Press Ctrl-C
            to stop the demo and delete its data.

                $ praetor demo
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count > 0)
        {
            throw new CommandException("Should have no non-flag arguments.");
        }

        using var stopping = EndSignal.IncludingHangUp(context, cancellationToken);
        try
        {
            await RunAsync(context, stopping.Token);
        }
        catch (Exception ended)
            when (ended is OperationCanceledException or CommandException or ApiException
                && stopping.Token.IsCancellationRequested
            )
        {
            // Ctrl-C also reaches the child processes, so a child that has exited first is not an error.
        }
        catch (Exception failure) when (failure is IOException or ApiException)
        {
            throw new CommandException($"The demo cannot run: {failure.Message}");
        }

        return ExitCodes.Success;
    }

    private static async Task RunAsync(CommandContext context, CancellationToken stopping)
    {
        context.Output.WriteLine("Starting three servers, a client agent and the shop...");
        context.Output.Flush();
        using var cluster = new DemoCluster();
        var settings = new ShopSettings(cluster.Client, context.Clock);
        using var shop = new Shop(settings, context.Clock);
        using var relay = new AgentRelay();
        var panel = new DemoPanel(cluster, shop, relay, context.Clock);
        using var web = new LoopbackServer(
            [DemoPanel.Port, .. ShopInstance.All.Select(static it => it.Port)],
            http => http.Connection.LocalPort == DemoPanel.Port ? panel.ServeAsync(http) : shop.ServeAsync(http)
        );
        await web.StartAsync(stopping);
        await PrintProgressAsync(context, cluster, cluster.StartAsync(stopping));
        await settings.WriteDefaultsAsync(stopping);
        context.Output.WriteLine(
            $"""

                Web UI      http://127.0.0.1:{DemoPanel.Port}      the shop's traffic, and buttons that break things
                API, DNS    127.0.0.1:8500, 127.0.0.1:8600

            Ctrl-C stops the demo and removes its data.
            """
        );
        context.Output.Flush();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        Task[] loops =
        [
            SendVisitorsAsync(cluster, shop, context.Clock, over.Token),
            settings.WatchAsync(over.Token),
            .. from instance in ShopInstance.All
            where instance.Service == "payments"
            select new Settlement(instance, shop, cluster.Client, context.Clock).RunAsync(over.Token),
        ];

        // A loop ends only with an exception. The exceptions of the loops that are cancelled here add nothing.
        var first = await Task.WhenAny(loops);
        over.Cancel();
        await Task.WhenAny(Task.WhenAll(loops));
        await first;
    }

    /// <summary>Visits overlap, so that a slow service does not lower their rate. Each visit has a timeout.</summary>
    private static async Task SendVisitorsAsync(
        DemoCluster cluster,
        Shop shop,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        List<Task> visits = [];
        using var timer = new PeriodicTimer(Shop.VisitInterval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stopping))
            {
                if (cluster.Fault() is { } fault)
                {
                    throw new CommandException(fault);
                }

                visits.RemoveAll(static it => it.IsCompletedSuccessfully);
                visits.Add(shop.VisitAsync(stopping));
            }
        }
        finally
        {
            await Task.WhenAll(visits);
        }
    }

    private static async Task PrintProgressAsync(CommandContext context, DemoCluster cluster, Task start)
    {
        var began = context.Clock.GetTimestamp();
        while (await Task.WhenAny(start, Task.Delay(TimeSpan.FromSeconds(3), context.Clock)) != start)
        {
            var seconds = (int)context.Clock.GetElapsedTime(began).TotalSeconds;
            context.Output.WriteLine($"  Waiting for {cluster.AwaitedStep} ({seconds} s)");
            context.Output.Flush();
        }

        await start;
    }
}
