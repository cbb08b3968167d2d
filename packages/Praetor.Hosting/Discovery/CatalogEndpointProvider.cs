using System.Diagnostics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Follows the instances of one service, and responds from memory. While the agent is unreachable, it responds with the
/// last instances that it knew.
/// </summary>
internal sealed partial class CatalogEndpointProvider(
    ServiceName service,
    EndpointSelection selection,
    InstanceReader reader,
    RecentFailures failures,
    ILogger logger
) : IServiceEndpointProvider
{
    // How long a request waits for the agent. The first time is long enough to pass two agents that hang.
    private static readonly TimeSpan FirstResponseMax = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan RefreshMax = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _responded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _changed = new();
    private volatile Destinations _current = new(
        selection.Select(reader.LastKnown(service)),
        Describe(service, "The agent has not responded yet."),
        failures
    );
    private Task? _watching;
    private bool _isFailing;

    // The resolver makes one call at a time.
    public async ValueTask PopulateAsync(IServiceEndpointBuilder endpoints, CancellationToken cancellationToken)
    {
        _watching ??= WatchAsync();
        await _responded
            .Task.WaitAsync(_current.All.Length > 0 ? RefreshMax : FirstResponseMax, reader.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The token is read first, so that no change after the reading of the instances is missed.
        endpoints.AddChangeToken(new CancellationChangeToken(Volatile.Read(ref _changed).Token));
        _current.AddTo(endpoints);
    }

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await (_watching ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The resolver drops a provider that nobody uses, and YARP resolves a name again only after a change.
        await SignalChangeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static string Describe(ServiceName service, string reason) =>
        $"Service discovery found no instance of {service}. {reason}";

    private Task SignalChangeAsync() => Interlocked.Exchange(ref _changed, new()).CancelAsync();

    private async Task WatchAsync()
    {
        // The watch outlives the request that started it, and is no part of its trace.
        Activity.Current = null;
        await reader.WatchAsync(service, OnFoundAsync, OnFailure, _stopping.Token).ConfigureAwait(false);
    }

    private async Task OnFoundAsync(QueryResult<IReadOnlyList<ServiceEntry>> found)
    {
        _isFailing = false;
        var destinations = selection.Select(found.Value);
        var problem = destinations.Length > 0 ? "" : Describe(service, selection.ExplainEmpty(found));
        if (problem is not "" && problem != _current.Problem)
        {
            // A name that the catalog does not have may be a plain host. DiscoveryHandler warns if it is not.
            var isUnknown = found is { Value.Count: 0, IsFilteredByAcls: false };
            LogNoInstance(logger, isUnknown ? LogLevel.Information : LogLevel.Warning, problem);
        }

        await PublishAsync(destinations, problem).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task PublishAsync(Destination[] destinations, string problem)
    {
        try
        {
            if (problem != _current.Problem || !destinations.SequenceEqual(_current.All))
            {
                _current = new(destinations, problem, failures);
                await SignalChangeAsync().ConfigureAwait(false);
            }
        }
        finally
        {
            _responded.TrySetResult();
        }
    }

    private void OnFailure(PraetorException failure)
    {
        LogNotFollowed(logger, _isFailing ? LogLevel.Debug : LogLevel.Warning, service, failure.Message);
        _isFailing = true;
        // A watch cannot wait here. The task replaces _current before it returns, and only the listeners run later.
        _ = PublishAsync(
            _current.All,
            Describe(service, $"The catalog cannot be read: {failure.Message.TrimEnd('.')}.")
        );
    }

    [LoggerMessage(
        EventId = 5,
        Message = "Service discovery cannot read {Service}, and keeps the last known instances until it can: {Error}"
    )]
    private static partial void LogNotFollowed(ILogger logger, LogLevel level, ServiceName service, string error);

    [LoggerMessage(EventId = 6, Message = "{Problem}")]
    private static partial void LogNoInstance(ILogger logger, LogLevel level, string problem);
}
