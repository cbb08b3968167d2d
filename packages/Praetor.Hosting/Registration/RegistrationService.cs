using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>A call of <c>AddPraetor</c>. The first service has the unnamed options.</summary>
internal sealed record AddedService(string Name, string OptionsName);

/// <summary>
/// Keeps the application's services registered, from when its server listens until shortly before it stops listening.
/// A worker has no server.
/// </summary>
internal sealed partial class RegistrationService(
    PraetorClient client,
    HealthCheckService health,
    IEnumerable<AddedService> added,
    IOptionsMonitor<PraetorServiceOptions> options,
    IOptions<PraetorClientOptions> clientOptions,
    ILogger<RegistrationService> logger,
    IServer? server = null
) : IHostedLifecycleService, IDisposable
{
    private readonly PraetorServiceOptions[] _services =
    [
        .. added.Select(it => options.Get(it.OptionsName)).Where(it => it.Enabled),
    ];

    // Never disposed: it has no timer, and a host may be stopped and disposed in any order.
    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;
    private volatile bool _leaves;

    // WebApplicationFactory uses this server, which has no port that another process could call.
    private bool IsUnderTest => server?.GetType().FullName is "Microsoft.AspNetCore.TestHost.TestServer";

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        if (_services.Length > 0 && !IsUnderTest)
        {
            var bound = (server?.Features.Get<IServerAddressesFeature>()?.Addresses ?? [])
                .Select(BindingAddress.Parse)
                .Where(it => !it.IsUnixPipe && !it.IsNamedPipe)
                .ToList();
            var instances = _services
                .Select(it => new OwnInstance(it, bound, [.. _services.Select(other => other.Port)]))
                .ToList();
            CheckPorts(bound, instances);
            _running = Task.WhenAll(instances.Select(RunAsync));
        }

        return Task.CompletedTask;
    }

    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        _leaves = true;
        _stopping.Cancel();
        await _running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _stopping.Cancel();

    private void CheckPorts(List<BindingAddress> bound, List<OwnInstance> instances)
    {
        var unused = bound.Select(it => it.Port).Except(instances.SelectMany(it => it.Ports)).ToList();
        var withoutPort = _services.Where(it => it.Port is null).ToList();
        if (unused.Count == 0 || withoutPort.Count == 0)
        {
            return;
        }

        if (withoutPort is [var first, var second, ..])
        {
            throw new InvalidOperationException(
                $"The services {first.Name} and {second.Name} would be registered with the same port, although the "
                    + $"application also listens on port {unused[0]}. Set Port in the options of {second.Name}."
            );
        }

        LogUnregisteredPort(logger, unused[0]);
    }

    private async Task RunAsync(OwnInstance instance)
    {
        var registration = new Registration(instance, client, clientOptions.Value, health, logger);
        await registration.HeartbeatAsync(_stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // A host that is disposed without a stop has no client any more.
        if (_leaves)
        {
            await registration.LeaveAsync().ConfigureAwait(false);
        }
    }

    [LoggerMessage(
        8,
        LogLevel.Information,
        "The application also listens on port {Port}, which is not registered. If other services call that port, call "
            + "AddPraetor a second time with another name and that port."
    )]
    private static partial void LogUnregisteredPort(ILogger logger, int port);
}
