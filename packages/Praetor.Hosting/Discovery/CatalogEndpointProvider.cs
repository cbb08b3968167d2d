using System.Diagnostics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Follows the instances of one service, and answers from memory: while the agent is away, with the last that it knew.
/// </summary>
internal sealed partial class CatalogEndpointProvider(
    IPraetorClient client,
    string service,
    ServiceEndpointQuery query,
    InstanceReader reader,
    ILogger logger
) : IServiceEndpointProvider
{
    // How long a call waits for an answer: long enough to pass two agents that hang, unless instances are known from
    // before.
    private static readonly TimeSpan FirstResponseMax = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan RefreshMax = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _responded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _changed = new();
    private volatile IReadOnlyList<ServiceEntry> _instances = reader.LastKnown(service);
    private Task? _watching;
    private bool _isFailing;

    // The resolver makes one call at a time.
    public async ValueTask PopulateAsync(IServiceEndpointBuilder endpoints, CancellationToken cancellationToken)
    {
        _watching ??= WatchAsync();
        await _responded
            .Task.WaitAsync(_instances.Count > 0 ? RefreshMax : FirstResponseMax, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The token first, so that no change after the reading of the instances is missed.
        endpoints.AddChangeToken(new CancellationChangeToken(Volatile.Read(ref _changed).Token));
        foreach (var address in EndpointSelection.Select(_instances, query))
        {
            endpoints.Endpoints.Add(ServiceEndpoint.Create(new UriEndPoint(address)));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await (_watching ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The resolver drops a provider that nobody asks, and YARP asks only after a change.
        await SignalChangeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private Task SignalChangeAsync() => Interlocked.Exchange(ref _changed, new()).CancelAsync();

    private async Task WatchAsync()
    {
        // The watch outlives the request that started it, and is no part of its trace.
        Activity.Current = null;
        var watch = client.WatchAsync(
            (from, options, token) => reader.ReadAsync(from, service, options.WaitIndex, token),
            new() { ShouldRetry = OnFailure },
            _stopping.Token
        );
        await foreach (var found in watch.ConfigureAwait(false))
        {
            _instances = found.Value;
            _isFailing = false;
            await SignalChangeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _responded.TrySetResult();
        }
    }

    private bool OnFailure(PraetorException failure)
    {
        LogNotFollowed(logger, _isFailing ? LogLevel.Debug : LogLevel.Warning, service, failure.Message);
        _isFailing = true;
        reader.NoteFailure(service);
        _responded.TrySetResult();
        return true;
    }

    [LoggerMessage(EventId = 5, Message = "Using the last known instances: service={Service} error={Error}")]
    private static partial void LogNotFollowed(ILogger logger, LogLevel level, string service, string error);
}
