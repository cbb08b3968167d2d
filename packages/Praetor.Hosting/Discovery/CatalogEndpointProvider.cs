using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>Follows the instances of one service, and answers from memory: while the agent is away, with the last that it knew.</summary>
internal sealed partial class CatalogEndpointProvider(
    IPraetorClient client,
    string service,
    ServiceEndpointQuery query,
    ConcurrentDictionary<string, IReadOnlyList<ServiceEntry>> lastKnown,
    ILogger logger
) : IServiceEndpointProvider
{
    // How long an agent that hangs may delay the first call to a service.
    private static readonly TimeSpan FirstAnswerMax = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _answered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _changed = new();
    private volatile IReadOnlyList<ServiceEntry> _instances = lastKnown.GetValueOrDefault(service, []);
    private Task? _watching;
    private bool _isFailing;

    // The resolver makes one call at a time.
    public async ValueTask PopulateAsync(IServiceEndpointBuilder endpoints, CancellationToken cancellationToken)
    {
        _watching ??= WatchAsync();
        await _answered
            .Task.WaitAsync(FirstAnswerMax, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The token first, so that no change after the reading of the instances is missed.
        endpoints.AddChangeToken(new CancellationChangeToken(Volatile.Read(ref _changed).Token));
        foreach (var endpoint in Select(_instances))
        {
            endpoints.Endpoints.Add(endpoint);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await (_watching ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Takes the first of the query's schemes that a healthy instance has. One that names no scheme has the last: <c>http</c> of <c>https+http</c>.</summary>
    private IEnumerable<ServiceEndpoint> Select(IReadOnlyList<ServiceEntry> instances)
    {
        var schemes = query.IncludedSchemes.Count > 0 ? query.IncludedSchemes : ["https", "http"];
        var byScheme = instances
            .Where(it => it.Status != CheckStatus.Critical)
            .Where(it =>
                it.Service.Port is > 0 and <= ushort.MaxValue && Uri.CheckHostName(it.Host) != UriHostNameType.Unknown
            )
            .Where(it =>
                query.EndpointName is not { Length: > 0 } tag
                || it.Service.Tags.Contains(tag, StringComparer.OrdinalIgnoreCase)
            )
            .ToLookup(it => it.Service.Meta.GetValueOrDefault(OwnInstance.SchemeKey, schemes[^1]));
        return from scheme in schemes.Where(byScheme.Contains).Take(1)
            from instance in byScheme[scheme]
            select ServiceEndpoint.Create(
                new UriEndPoint(new UriBuilder(scheme, instance.Host, instance.Service.Port).Uri)
            );
    }

    private async Task WatchAsync()
    {
        // The watch outlives the request that started it, and is no part of its trace.
        System.Diagnostics.Activity.Current = null;
        // Stale, as in DNS, so that services are found without a leader.
        var options = new WatchOptions
        {
            Query = new() { Consistency = Consistency.Stale },
            ShouldRetry = OnFailure,
        };
        await foreach (var found in client.WatchServiceAsync(service, options, _stopping.Token).ConfigureAwait(false))
        {
            _instances = found.Value;
            _isFailing = false;
            if (found.Value.Count > 0)
            {
                lastKnown[service] = found.Value;
            }
            else
            {
                lastKnown.TryRemove(service, out _);
            }

            await Interlocked
                .Exchange(ref _changed, new())
                .CancelAsync()
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _answered.TrySetResult();
        }
    }

    private bool OnFailure(PraetorException failure)
    {
        LogNotFollowed(logger, _isFailing ? LogLevel.Debug : LogLevel.Warning, service, failure.Message);
        _isFailing = true;
        _answered.TrySetResult();
        return true;
    }

    [LoggerMessage(EventId = 5, Message = "Using the last known instances: service={Service} error={Error}")]
    private static partial void LogNotFollowed(ILogger logger, LogLevel level, string service, string error);
}
